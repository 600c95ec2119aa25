package apidrive.client.crypto;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Prompt;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.Tokens;
import apidrive.client.login.TokenFile;
import apidrive.common.wire.Document;
import picocli.CommandLine.Option;

/** The option of the subcommands that replace or delete keys. The server refuses a token for that. */
final class SessionOptions {
    private static final String OPTION = "--login-password-file";

    /** Requests that need a session. */
    interface Action {
        void run(KeyRoutes routes) throws InterruptedException;
    }

    @Option(names = OPTION, paramLabel = "FILE",
            description = "File whose first line is the password with which you log in. Default: ask.")
    private String passwordFile;

    /** Signs in with the password of the account, runs the action, and signs out. */
    void run(KeyOptions options, Action action) throws InterruptedException {
        Document credentials = new Document().with("Name", options.keys().account())
                .with("Password", Prompt.secret("Login password (not the encryption password)", OPTION, passwordFile));
        String jwt = new NodeQuery(options.server(), Tokens.NONE).via(options.nodes())
                .send("POST", options.server().api("jwt"), credentials)
                .text("AccessToken").filter(TokenFile::isValid).orElseThrow(() ->
                        new CommandFailure(ExitCode.FAILED, options.server() + ": its answer has no usable session"));
        NodeQuery session = new NodeQuery(options.server(), jwt).via(options.nodes());
        try {
            action.run(new KeyRoutes(session));
        } finally {
            signOut(options, session);
        }
    }

    private static void signOut(KeyOptions options, NodeQuery session) throws InterruptedException {
        try {
            session.revokeToken();
        } catch (CommandFailure e) {
            options.printError("the session of this command is still valid; remove it on your account page ("
                    + e.getMessage() + ")");
        }
    }
}
