package apidrive.api.s3.request;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.api.s3.format.S3Error;
import apidrive.common.tree.Label;

/** The storage classes of S3. They are only labels: the drive stores all objects alike. */
public final class StorageClass {
    public static final String STANDARD = "STANDARD";
    /** Without GLACIER and DEEP_ARCHIVE: clients skip such objects, or wait for a RestoreObject. */
    private static final List<String> NAMES =
            List.of(STANDARD, "REDUCED_REDUNDANCY", "STANDARD_IA", "ONEZONE_IA", "INTELLIGENT_TIERING", "GLACIER_IR");

    private StorageClass() {
    }

    /** Returns the class that a request names. Throws InvalidStorageClass. */
    public static Optional<String> of(S3Request request) {
        Optional<String> name = request.header(Label.STORAGE_CLASS).filter(text -> !text.isEmpty());
        if (!name.stream().allMatch(NAMES::contains)) {
            throw S3Error.INVALID_STORAGE_CLASS.because("The storage classes are " + String.join(", ", NAMES) + ".");
        }
        return name;
    }

    public static String of(Label label) {
        return label.headers().getOrDefault(Label.STORAGE_CLASS, STANDARD);
    }

    /** Returns a label with the class that a request names, and otherwise STANDARD. Throws InvalidStorageClass. */
    public static Label apply(S3Request request, Label label) {
        Map<String, String> headers = new HashMap<>(label.headers());
        headers.put(Label.STORAGE_CLASS, of(request).orElse(STANDARD));
        headers.remove(Label.STORAGE_CLASS, STANDARD);
        return new Label(label.mediaType(), label.fileName(), Map.copyOf(headers));
    }
}
