package apidrive.object.resumable;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.common.wire.Lifetime;

/**
 * The header field Upload-Metadata (tus 1.0, Creation): pairs of a name and a value in base64, separated by commas.
 */
public final class UploadMetadata {
    /** Names that common clients use. */
    private static final List<String> TYPES = List.of("filetype", "type", "contentType", "content-type");
    private static final List<String> NAMES = List.of("filename", "name");
    private static final String LIFETIME = "lifetime";
    /** The object of a private upload is needed only until the client has saved it as a file. */
    private static final Duration PRIVATE_LIFETIME = Duration.ofDays(1);

    private UploadMetadata() {
    }

    /** Returns the media type and file name in the field, which may be null. Throws MALFORMED. */
    public static Label label(String field) {
        Map<String, String> values = values(field);
        try {
            return Label.of(first(TYPES, values), first(NAMES, values));
        } catch (ProblemException invalidName) {  // the upload may become a file, whose name can have any character
            return Label.of(first(TYPES, values), null);
        }
    }

    /** Returns the object's {@link Lifetime}; empty if it has none. Throws MALFORMED. */
    static Optional<Duration> lifetime(String field) {
        return Optional.ofNullable(values(field).get(LIFETIME)).map(Lifetime::parse)
                .or(() -> isPrivate(field) ? Optional.of(PRIVATE_LIFETIME) : Optional.empty());
    }

    /** Whether the object lives no longer than a client needs to save it as a file. Throws MALFORMED. */
    public static boolean isTemporary(String field) {
        return lifetime(field).filter(time -> time.compareTo(PRIVATE_LIFETIME) <= 0).isPresent();
    }

    /** Whether the header contains the key {@code private}, which asks the node to encrypt the bytes. */
    public static boolean isPrivate(String field) {
        return values(field).containsKey("private");
    }

    private static Map<String, String> values(String field) {
        Map<String, String> values = new HashMap<>();
        for (String pair : (field == null ? "" : field).split(",")) {
            if (!pair.isBlank()) {
                String[] parts = pair.strip().split(" +", 2);
                values.put(parts[0], parts.length < 2 ? "" : decode(parts[1]));
            }
        }
        return values;
    }

    private static String first(List<String> names, Map<String, String> values) {
        return names.stream().map(values::get).filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static String decode(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64.strip()), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("a value of Upload-Metadata is not in base64", e);
        }
    }
}
