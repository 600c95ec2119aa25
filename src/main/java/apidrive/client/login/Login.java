package apidrive.client.login;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.UserFolders;
import apidrive.client.http.DriveNodes;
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
        } catch (IOException | ProblemException | NoSuchElementException _) {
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

    /** Returns the nodes for a server. If the login is for that server, they are read from it and saved with it. */
    public static DriveNodes nodes(ServerUrl server, DriveNodes.Patience patience) {
        return new DriveNodes(server, at(server).map(_ -> SavedNodes.read(server)).orElse(List.of()),
                found -> at(server).ifPresent(_ -> SavedNodes.write(server, found)), patience);
    }

    /** Returns the nodes for a server, for a command that waits the usual time and prints notes on {@code err}. */
    public static DriveNodes nodes(ServerUrl server, PrintWriter err) {
        return nodes(server, new DriveNodes.Patience(DriveNodes.MAX_WAIT, note -> {
            err.println(note);
        }));
    }

    static Path file() {
        return UserFolders.config().resolve("login.json");
    }

    /** Replaces the saved login atomically, with a file that only its owner can read. */
    void save() throws IOException {
        UserFolders.replace(file(), Format.JSON.write(
                new Document().with("Url", server.toString()).with("Name", account).with("Token", token)));
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return account + " at " + server;
    }
}
