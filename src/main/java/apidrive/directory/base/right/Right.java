package apidrive.directory.base.right;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Arrays;

import apidrive.common.text.LowerCase;

/** Something that a subject may do with a file or folder. */
public enum Right {
    /** See names, sizes, hashes and times. */
    SEE,
    /** Read the bytes. */
    READ,
    /** Add files and folders to a folder. */
    ADD,
    /** Write new versions, and rename. */
    CHANGE,
    DELETE;

    /** The name in the API and in errors. */
    public String text() {
        return LowerCase.of(name());
    }

    /** Reads {@link #text()}. Throws MALFORMED. */
    public static Right parse(String text) {
        return Arrays.stream(values()).filter(right -> right.text().equals(text)).findFirst()
                .orElseThrow(() -> MALFORMED.because("the rights are see, read, add, change and delete"));
    }
}
