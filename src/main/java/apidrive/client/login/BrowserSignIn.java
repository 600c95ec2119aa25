package apidrive.client.login;

import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.UserFolders;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.Refusal;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;

/** Gets a session without a password: a person opens a link in a browser, signs in there, and allows it. */
final class BrowserSignIn {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_POLLS = 900;  // the server's request lasts 15 minutes
    private static final int MAX_NAME = 64;  // characters that the server accepts

    private BrowserSignIn() {
    }

    /** Returns a member of what the server says about single sign-on. */
    static Optional<String> offer(NodeQuery query, String member) throws InterruptedException {
        return query.get(query.server().api("sign-on")).text(member);
    }

    /** Prints the link, waits for the consent, and returns the JWT. {@code query} has no token. */
    static String open(NodeQuery query, PrintWriter err) throws InterruptedException {
        Document started = query.send("POST", query.server().api("sign-on/program"),
                new Document().with("Name", programName()));
        String request = started.text("Request").filter(text -> text.matches("[\\w.-]+")).orElseThrow(() ->
                new CommandFailure(ExitCode.FAILED, query.server() + ": its answer has no usable request"));
        err.println("Open this link in a browser, on any computer, and allow the sign-in:");
        err.println(query.server() + "/account/#program/" + request);
        Document poll = new Document().with("RefreshToken", started.text("RefreshToken").orElse(""));
        for (int i = 0; i < MAX_POLLS; i++) {
            Thread.sleep(POLL_INTERVAL);
            try {
                return SignIn.jwt(query, poll);
            } catch (Refusal e) {
                if (!e.is(Problem.UNAUTHENTICATED)) {
                    throw e;
                }
            }
        }
        throw new CommandFailure(ExitCode.FAILED, "the sign-in was not allowed in time; run the command again");
    }

    /** The name under which the account page shows this program, with the host name but not its domain. */
    static String programName() {
        String name = "apidrive on " + computerName();
        return name.substring(0, Math.min(name.length(), MAX_NAME));
    }

    private static String computerName() {
        try {
            return InetAddress.getLocalHost().getHostName().split("\\.")[0];
        } catch (UnknownHostException _) {
            return UserFolders.variable("HOSTNAME").orElse(System.getProperty("os.name"));
        }
    }
}
