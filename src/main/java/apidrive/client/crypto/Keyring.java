package apidrive.client.crypto;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.cli.UserFolders;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.Digest;

/**
 * What this computer knows about the encrypted spaces of a server: one file per space, which only its owner can read.
 * The file has the id of the key, and the key itself while the space is unlocked. The id stays when the space is
 * locked, so that a server cannot later pass the space off as an ordinary one.
 */
public record Keyring(ServerUrl server) {
    private static final String SUFFIX = ".space";

    /** Deletes the keys of all spaces of all servers from this computer. */
    public static void lockAll() throws IOException {
        if (Files.isDirectory(folder())) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder(), "*" + SUFFIX)) {
                for (Path file : files) {
                    write(file, Files.readString(file).split("\n")[0]);
                }
            }
        }
    }

    /**
     * Returns the key for a command; empty for an ordinary space. Throws a {@link CommandFailure} if the space is
     * locked, or the server contradicts what it said earlier.
     */
    public Optional<SpaceKey> keyFor(String space, ServerKeys reported) {
        try {
            Optional<String> keyId = reported.space(space).map(ServerKeys.Space::keyId);
            check(space, keyId);
            if (keyId.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(key(space).orElseThrow(() -> new CommandFailure(ExitCode.FAILED,
                    "drive:@" + space + "/ is encrypted and locked; run apidrive encryption unlock")));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Whether this computer knows that a space is encrypted. */
    public boolean knows(String space) {
        return Files.exists(file(space));
    }

    /** Whether this computer knows an encrypted space of the server, locked or not. */
    public boolean knowsAnySpace() {
        if (Files.notExists(folder())) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder(), prefix() + "*" + SUFFIX)) {
            return files.iterator().hasNext();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Remembers the key id that the server reports. Throws a {@link CommandFailure} if it reported another before. */
    void check(String space, Optional<String> keyId) throws IOException {
        if (Files.notExists(file(space))) {
            if (keyId.isPresent()) {
                write(file(space), keyId.get());
            }
        } else if (!keyId.equals(Optional.of(lines(space)[0]))) {
            throw new CommandFailure(ExitCode.FAILED, "drive:@" + space + "/ was encrypted, but the server now "
                    + (keyId.isEmpty() ? "reports it as not encrypted" : "reports another key") + ", so no name or "
                    + "file was sent. If a member confirms this change, run apidrive encryption forget drive:@" + space
                    + "/");
        }
    }

    /** The key of an unlocked space. */
    Optional<SpaceKey> key(String space) throws IOException {
        String[] lines = Files.exists(file(space)) ? lines(space) : new String[0];
        return Arrays.stream(lines).skip(1).findFirst().filter(text -> text.matches("[A-Za-z0-9+/]{43}="))
                .map(text -> new SpaceKey(Base64.getDecoder().decode(text))).filter(key -> key.id().equals(lines[0]));
    }

    void store(String space, SpaceKey key) throws IOException {
        write(file(space), key.id() + "\n" + Base64.getEncoder().encodeToString(key.secret()));
    }

    void forget(String space) throws IOException {
        Files.deleteIfExists(file(space));
    }

    private String[] lines(String space) throws IOException {
        return Files.readString(file(space)).split("\n");
    }

    private Path file(String space) {
        return folder().resolve(prefix() + Digest.ofText(space) + SUFFIX);
    }

    private String prefix() {
        return Digest.ofText(server.toString()) + "-";
    }

    private static CommandFailure unreadable(IOException cause) {
        return new CommandFailure(ExitCode.FAILED, "the keys cannot be read: " + Report.describe(cause));
    }

    private static Path folder() {
        return UserFolders.config().resolve("encryption");
    }

    private static void write(Path file, String text) throws IOException {
        UserFolders.replace(file, (text + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
