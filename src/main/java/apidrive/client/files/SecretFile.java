package apidrive.client.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.UserFolders;

/**
 * The secret that proves which files a user uploaded. It allows changing and deleting all of these files, so only its
 * owner can read it, and it is never printed.
 */
public record SecretFile(Path path) {
    public static final String HEADER = "Apidrive-Secret";
    private static final int RANDOM_BYTES = 32;

    /** The file named by {@code APIDRIVE_SECRET_FILE}, or else {@code secret} in the user's settings folder. */
    public static SecretFile ofUser() {
        return new SecretFile(UserFolders.variable("APIDRIVE_SECRET_FILE").map(Path::of)
                .orElseGet(() -> UserFolders.config().resolve("secret")));
    }

    /** Empty if there is no file. Throws a {@link CommandFailure} if it cannot be read or contains something else. */
    public Optional<String> read() {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        try {
            String secret = Files.readString(path).strip();
            if (secret.matches("[A-Za-z0-9_-]{43,128}")) {
                return Optional.of(secret);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "the secret of your files cannot be read: " + e);
        }
        throw new CommandFailure(ExitCode.FAILED, path + " has to contain the secret of your files: 43 to 128 "
                + "letters, digits, underscores and hyphens");
    }

    public String readOrCreate() {
        return read().orElseGet(this::create);
    }

    private String create() {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            try (SeekableByteChannel file = Files.newByteChannel(path,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), UserFolders.onlyForOwner())) {
                file.write(ByteBuffer.wrap((secret + "\n").getBytes(StandardCharsets.US_ASCII)));
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "the secret of your files cannot be stored: " + e
                    + "; set the environment variable APIDRIVE_SECRET_FILE to use another file");
        }
        return secret;
    }
}
