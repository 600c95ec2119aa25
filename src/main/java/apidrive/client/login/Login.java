package apidrive.client.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.NoSuchElementException;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.UserFolders;
import apidrive.client.http.ServerUrl;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** The result of {@code apidrive login}: a server, an account there, and a token of this account. */
public record Login(ServerUrl server, String account, String token) {
    /** The saved login; empty if there is none. Throws a {@link CommandFailure} if its file cannot be read. */
    public static Optional<Login> read() {
        try {
            Document saved = Format.JSON.readDocument(Files.readAllBytes(file()));
            return Optional.of(new Login(saved.text("Url").flatMap(ServerUrl::tryParse).orElseThrow(),
                    saved.text("Name").orElseThrow(), saved.text("Token").filter(TokenFile::isValid).orElseThrow()));
        } catch (IOException | ProblemException | NoSuchElementException e) {
            if (!Files.exists(file())) {
                return Optional.empty();
            }
            throw new CommandFailure(ExitCode.FAILED, file() + " cannot be read; delete it and log in again");
        }
    }

    /** The saved login, if it is for this server. */
    public static Optional<Login> at(ServerUrl server) {
        return read().filter(login -> login.server.equals(server));
    }

    /** The server of a command without {@code --server}. Throws a {@link CommandFailure} if there is no login. */
    public static ServerUrl defaultServer() {
        return read().map(Login::server).orElseThrow(() -> new CommandFailure(ExitCode.USAGE,
                "name a server with --server URL, or run apidrive login URL"));
    }

    static Path file() {
        return UserFolders.config().resolve("login.json");
    }

    /** Replaces the saved login atomically, with a file that only its owner can read. */
    void save() throws IOException {
        Path folder = Files.createDirectories(file().getParent());
        Path unfinished = Files.createTempFile(folder, "login", ".new", UserFolders.onlyForOwner());
        try {
            Files.write(unfinished, Format.JSON.write(
                    new Document().with("Url", server.toString()).with("Name", account).with("Token", token)));
            Files.move(unfinished, file(), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return account + " at " + server;
    }
}
