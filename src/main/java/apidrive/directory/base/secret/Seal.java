package apidrive.directory.base.secret;

import java.util.Optional;

/** Authenticated encryption with a key that only full nodes have. Thread-safe. */
public interface Seal {
    String encrypt(String text);

    /** Returns the plain text; empty if {@code text} was changed, or was encrypted with another key. */
    Optional<String> decrypt(String text);
}
