package apidrive.client.login;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import apidrive.client.http.NodeQuery;
import apidrive.common.wire.Document;

/** The options of commands that need an administrator's login or token. */
public final class AdminOptions extends ServerOptions {
    /** Calls an admin route for the network. Throws a {@link apidrive.client.cli.CommandFailure} on a refusal. */
    public Document send(String method, String path, Document body, Duration timeout) throws InterruptedException {
        return query(timeout).send(method, server().network(path), body);
    }

    /** Creates a join token; an account signs in for that. Throws a {@link apidrive.client.cli.CommandFailure}. */
    public String joinToken(boolean isForStorage, SessionOptions session) throws InterruptedException {
        Document role = new Document().with("Role", isForStorage ? "storage" : "full");
        AtomicReference<Document> answer = new AtomicReference<>();
        session.run(authenticated(), query -> answer.set(query.send("POST", server().joinTokens(), role)));
        return answer.get().text("Token").orElse("");
    }

    /** Asks the server for the health of the drive. Throws a {@link apidrive.client.cli.CommandFailure}. */
    public Document health(Duration timeout) throws InterruptedException {
        return query(timeout).get(server().driveHealth());
    }

    /**
     * Asks the server to check a page of its files, objects, chunks or slots. Throws a
     * {@link apidrive.client.cli.CommandFailure}.
     */
    public Document fsck(Document page, Duration timeout) throws InterruptedException {
        return query(timeout).send("POST", server().fsck(), page);
    }

    /** These routes concern the server itself, so no other node may answer. */
    private NodeQuery query(Duration timeout) {
        return new NodeQuery(server(), requiredTokens(), timeout, Optional.empty());
    }
}
