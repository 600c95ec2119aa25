package apidrive.legacy.dtfc;

import java.util.Arrays;
import java.util.Optional;

import apidrive.common.text.LowerCase;

/** The HTTP methods of dtfc, each of which an administrator can turn off. */
public enum DtfcMethod {
    PUT("Uploading"), GET("Downloading"), HEAD("Asking"), DELETE("Deletion");

    private final String action;

    DtfcMethod(String action) {
        this.action = action;
    }

    /** Parses an HTTP method; empty if dtfc does not use it. */
    static Optional<DtfcMethod> of(String text) {
        return Arrays.stream(values()).filter(method -> method.name().equals(text)).findFirst();
    }

    /** Returns the method from its name in lower case; empty for other texts. */
    public static Optional<DtfcMethod> ofText(String text) {
        return Arrays.stream(values()).filter(method -> method.text().equals(text)).findFirst();
    }

    /** Returns the name in lower case, as administrators write it. */
    public String text() {
        return LowerCase.of(name());
    }

    /** Returns the text of the error while the method is turned off. */
    String refusal() {
        return "403 Forbidden. " + action + " is disabled.\n";
    }
}
