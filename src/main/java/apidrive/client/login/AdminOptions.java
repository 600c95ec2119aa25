package apidrive.client.login;

import java.time.Duration;

import apidrive.client.http.NodeQuery;
import apidrive.wire.Document;

/** The options of commands that need an administrator's login or token. */
public final class AdminOptions extends ServerOptions {
    /** What the server's network administration answers; throws a {@link apidrive.client.cli.CommandFailure} when it refuses. */
    public Document tell(String method, String path, Document body, Duration limit) throws InterruptedException {
        return new NodeQuery(server(), requiredTokens(), limit).send(method, server().network(path), body);
    }

    /** Asks the server to check a page of its files, objects, chunks or slots. Throws a {@link apidrive.client.cli.CommandFailure}. */
    public Document fsck(Document page, Duration limit) throws InterruptedException {
        return new NodeQuery(server(), requiredTokens(), limit).send("POST", server().fsck(), page);
    }
}
