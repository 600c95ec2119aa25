package apidrive.client.login;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Prompt;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.Refusal;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;

/** Opens a session with a name and a password, through a {@code query} that sends no token. */
record SignIn(NodeQuery query, String name, String password) {

    /**
     * Returns the JWT of the new session.
     *
     * @param code   of the second factor; if it is null and the server needs one, the user is asked
     * @param option the option that gives the code
     */
    String open(String code, String option) throws InterruptedException {
        try {
            return send(code);
        } catch (Refusal e) {
            if (code != null || !e.is(Problem.SECOND_FACTOR)) {
                throw e;
            }
            return send(Prompt.code(option));
        }
    }

    private String send(String code) throws InterruptedException {
        return jwt(query, new Document().with("Name", name).with("Password", password).with("Code", code));
    }

    /** Returns the JWT for a password or a refresh token. */
    static String jwt(NodeQuery query, Document body) throws InterruptedException {
        return query.send("POST", query.server().api("jwt"), body).text("AccessToken").filter(TokenFile::isValid)
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED,
                        query.server() + ": its answer has no usable AccessToken"));
    }

    @Override
    public String toString() {
        return "SignIn[name=" + name + "]";
    }
}
