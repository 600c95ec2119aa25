package apidrive.directory.files.version;

import java.util.Optional;

/**
 * A condition on the current version of a file, such as {@code If-Match}. The transaction that changes the file checks
 * it, and checks it again if it is retried.
 */
@FunctionalInterface
public interface Precondition {
    /** Always true. */
    Precondition NONE = _ -> { };

    /** Throws PRECONDITION_FAILED if the condition is false. {@code current} is empty if there is no such file. */
    void require(Optional<FileVersion> current);
}
