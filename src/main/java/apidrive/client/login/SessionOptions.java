package apidrive.client.login;

import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Prompt;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.Refusal;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.Tokens;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option of commands that change stores, policies or keys. The server refuses the saved token for that. */
public final class SessionOptions {
    private static final String OPTION = "--login-password-file";
    private static final String CODE_OPTION = "--login-code";

    /** Requests that need a session. */
    @FunctionalInterface
    public interface Action {
        void run(NodeQuery session) throws InterruptedException;
    }

    @Option(names = OPTION, paramLabel = "FILE", description = "File whose first line is the password with which you "
            + "log in, if the command needs it. Default: ask.")
    private String passwordFile;

    @Option(names = CODE_OPTION, paramLabel = "CODE", description = "The code of your second factor, if the command "
            + "needs it. Default: ask.")
    private String code;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Runs the action like {@link #run}, but tries an administrator's token first. */
    public void runForStores(NodeQuery withToken, Action action) throws InterruptedException {
        Document client = withToken.get(withToken.server().api("session"));
        if (client.get("IsAdministrator", Boolean.class).orElse(false)) {
            try {
                action.run(withToken);
                return;
            } catch (Refusal e) {
                if (!e.is(Problem.SIGN_IN_AGAIN)) {
                    throw e;
                }
            }
        }
        run(withToken, client, action);
    }

    /** Signs in to the account of a token by password or browser, runs the action, and signs out. A JWT needs none. */
    public void run(NodeQuery withToken, Action action) throws InterruptedException {
        run(withToken, withToken.get(withToken.server().api("session")), action);
    }

    private void run(NodeQuery withToken, Document client, Action action) throws InterruptedException {
        if (client.get("IsSession", Boolean.class).orElse(false) || client.text("Account").isEmpty()) {
            action.run(withToken);  // without an account, the server says what is missing
            return;
        }
        NodeQuery session = signIn(withToken, client.text("Account").get());
        try {
            action.run(session);
        } finally {
            signOut(session);
        }
    }

    private NodeQuery signIn(NodeQuery withToken, String account) throws InterruptedException {
        ServerUrl server = withToken.server();
        NodeQuery anonymous = new NodeQuery(server, Tokens.NONE, withToken.timeout(), withToken.nodes());
        boolean usesBrowser = passwordFile == null
                && BrowserSignIn.offer(withToken, "OwnProvider").filter("oidc"::equals).isPresent();
        String jwt = usesBrowser ? BrowserSignIn.open(anonymous, command.commandLine().getErr())
                : new SignIn(anonymous, account, Prompt.secret("Password with which you log in", OPTION, passwordFile))
                        .open(code, CODE_OPTION);
        NodeQuery direct = new NodeQuery(server, jwt);
        NodeQuery session = withToken.nodes().map(direct::via).orElse(direct);
        if (usesBrowser && !session.get(server.api("session")).text("Account").equals(Optional.of(account))) {
            signOut(session);
            throw new CommandFailure(ExitCode.FAILED, "the browser is signed in with another account than " + account);
        }
        return session;
    }

    private void signOut(NodeQuery session) throws InterruptedException {
        try {
            session.revokeToken();
        } catch (CommandFailure e) {
            command.commandLine().getErr().println("apidrive: the session of this command is still valid; remove it "
                    + "on your account page (" + e.getMessage() + ")");
        }
    }
}
