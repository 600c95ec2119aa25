package apidrive.postgres.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import apidrive.common.config.SecretFile;

/**
 * The file {@code DATA/directory.address}: the last address that a peer or the group told, with its passwords. Methods
 * throw {@link IllegalStateException} with a message for the operator.
 */
final class AddressFile {
    private final Path file;

    /** {@code home} is the node's folder. */
    AddressFile(Path home) {
        this.file = home.resolve("directory.address");
    }

    Optional<DirectoryAddress> read() {
        try {
            return Files.exists(file) ? Optional.of(DirectoryAddress.parse(Files.readString(file))) : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalStateException(file + " cannot be read. Delete it, and the node asks its peers again: "
                    + e, e);
        }
    }

    void save(DirectoryAddress address) {
        try {
            SecretFile.replace(file, address.text().lines().toList());
        } catch (IOException e) {
            throw new IllegalStateException("The address of the directory cannot be saved in " + file
                    + ". Let APIDRIVE_DATA name a folder that this server may write to: " + e, e);
        }
    }

    /** Throws {@link UncheckedIOException}. */
    void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
