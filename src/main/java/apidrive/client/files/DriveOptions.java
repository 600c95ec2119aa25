package apidrive.client.files;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.client.crypto.Keyring;
import apidrive.client.http.Http;
import apidrive.client.login.Login;
import apidrive.client.login.ServerOptions;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that say which drive a command works on, and with which rights. */
public final class DriveOptions extends ServerOptions {
    /** What a command does with one of its paths. */
    public interface Action<T> {
        void run(T path) throws IOException, InterruptedException;
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** Parses a drive path. Throws {@link ParameterException} for a local path. */
    public DrivePath path(String text) {
        try {
            return DrivePath.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        }
    }

    /** Runs the action for each path, reports failures on standard error, and returns the exit code. */
    public <T> int forEach(List<T> paths, Action<T> action) throws InterruptedException {
        int code = ExitCode.DONE;
        for (T path : paths) {
            String failure;
            try {
                action.run(path);
                continue;
            } catch (CommandFailure e) {
                failure = e.getMessage();
            } catch (ProblemException e) {
                failure = e.detail();
            } catch (IOException e) {
                failure = Report.describe(e);
            }
            spec.commandLine().getErr().println(Table.printable("apidrive: " + failure));
            code = ExitCode.FAILED;
        }
        return code;
    }

    /** Prints a note if the path is in the public space although the user did not name that space. */
    public void noteIfPublic(DrivePath path, DriveFiles files) {
        if (path.space().isEmpty() && !files.isPrivate(path)) {
            spec.commandLine().getErr().println("apidrive: without an account, drive:/ is the public space, "
                    + "which others can read; write drive:@public/ to hide this note");
        }
    }

    /** The drive for a command that creates no files. Uses the user's secret if it exists, but never creates it. */
    public DriveFiles files(Http http) throws InterruptedException {
        return new DriveFiles(http, server(), defaultSpace(), SecretFile.ofUser().read());
    }

    /** The drive for a command that may create files. The user's secret marks their owner. */
    public DriveFiles writableFiles(Http http) throws InterruptedException {
        return new DriveFiles(http, server(), defaultSpace(), Optional.of(SecretFile.ofUser().readOrCreate()));
    }

    /**
     * The space that {@code drive:/} refers to: the account's own, or the public space if there is no account. The
     * supplier throws if the login is for another server: with a fallback to the public space, a different spelling of
     * the server's URL would publish private files. It also throws if only the server's word names the account of a
     * token, and the server could thus divert files from an encrypted space to an ordinary one.
     */
    private Supplier<String> defaultSpace() throws InterruptedException {
        if (givenToken().isEmpty()) {
            Optional<String> own = Login.read().isEmpty() ? Optional.of(DrivePath.PUBLIC)
                    : Login.at(server()).map(Login::account);
            return () -> own.orElseThrow(() -> new CommandFailure(ExitCode.USAGE, "your login is not for " + server()
                    + "; log in there, or write drive:@public/ for its public files"));
        }
        Document session = query().get(server().api("session"));
        if (session.text("Name").isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, server() + " does not accept the token of --token-file");
        }
        String reported = session.text("Account").orElse(DrivePath.PUBLIC);
        if (new Keyring(server()).knowsAnySpace()
                && Login.at(server()).filter(login -> login.account().equals(reported)).isEmpty()) {
            return () -> {
                throw new CommandFailure(ExitCode.USAGE, "you have encrypted spaces on " + server() + ", so with "
                        + "--token-file, name the space: write drive:@NAME/ instead of drive:/");
            };
        }
        return () -> reported;
    }
}
