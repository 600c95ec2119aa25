package apidrive.common.config;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import apidrive.common.text.LowerCase;

/** The protocols for clients of other systems, in the order in which they are matched against a request. */
public enum ProtocolName {
    SOS_UPLOAD, SOS_DOWNLOAD, SOS_BLOB, HIFADHI, CLOUDSTRYPE_AUTH, CLOUDSTRYPE_FILES, DAV, SYNC, S3, DTFC;

    /** The {@linkplain #system systems} whose protocols administrators turn on and off. */
    public static final List<String> OLDER_SYSTEMS = List.of("sos", "dtfc", "hifadhi", "cloudstrype");

    private static final String SEPARATOR = "-";

    /** Returns the name used in settings, such as {@code sos-upload}. */
    public String text() {
        return LowerCase.of(name()).replace("_", SEPARATOR);
    }

    /** Returns the name of the system, such as {@code sos}. In a setting, it selects all protocols of that system. */
    public String system() {
        return text().split(SEPARATOR, 2)[0];
    }

    /** Returns the protocols with this name or system name; empty if there are none. */
    static Set<ProtocolName> named(String text) {
        Predicate<ProtocolName> matches = protocol -> protocol.text().equals(text) || protocol.system().equals(text);
        return Arrays.stream(values()).filter(matches)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(ProtocolName.class)));
    }
}
