package apidrive.http.form;

import java.io.InputStream;
import java.util.Optional;

/**
 * The part of a multipart body that has a file name, is named {@code file}, or has no name.
 *
 * @param bytes throws MALFORMED instead of ending if the rest of the body is incomplete or invalid
 */
public record FilePart(Optional<String> fileName, Optional<String> mediaType, InputStream bytes) {
}
