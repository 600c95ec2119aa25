package apidrive.client.login;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.crypto.Keyring;
import apidrive.client.http.NodeQuery;
import picocli.CommandLine.Command;

/** {@code logout}: revokes and deletes the token of the login. */
@Command(name = "logout",
    description = "Revokes the token of your login, and deletes it from this computer. Locks all encrypted spaces.")
public final class LogoutCommand extends Subcommand {
    @Override
    public Integer call() throws IOException, InterruptedException {
        Keyring.lockAll();
        Optional<Login> login = Login.read();
        if (login.isEmpty()) {
            out().println("You are not logged in.");
            return ExitCode.DONE;
        }
        try {
            new NodeQuery(login.get().server(), login.get().token()).via(Login.nodes(login.get().server(), err()))
                    .revokeToken();
        } catch (CommandFailure e) {
            throw new CommandFailure(ExitCode.FAILED, "the token is deleted from this computer, but still valid; "
                    + "remove it on your account page (" + e.getMessage() + ")");
        } finally {
            Files.deleteIfExists(Login.file());
            Files.deleteIfExists(SavedNodes.file());
        }
        out().println("Logged out " + login.get() + ".");
        return ExitCode.DONE;
    }
}
