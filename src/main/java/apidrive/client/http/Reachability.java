package apidrive.client.http;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;

/** Checks servers before a transfer, so that a wrong address gives one short error instead of minutes of retries. */
public final class Reachability {
    private static final int MAX_SERVERS = 8;  // a longer list is not checked: it is unlikely that all are down

    private Reachability() {
    }

    /** Returns when the first server answers, with any status. Throws a {@link CommandFailure} if none does. */
    public static void requireAny(Http http, Collection<ServerUrl> servers) throws InterruptedException {
        if (servers.isEmpty() || servers.size() > MAX_SERVERS) {
            return;
        }
        BlockingQueue<Optional<String>> results = new LinkedBlockingQueue<>();
        servers.forEach(server -> http.head(server.health()).whenComplete((answer, failure) ->
                results.add(Optional.ofNullable(failure).map(cause -> RequestFailure.of(cause).messageFor(server)))));
        List<String> errors = new ArrayList<>();
        while (errors.size() < servers.size()) {
            Optional<String> error = results.take();
            if (error.isEmpty()) {
                return;
            }
            errors.add(error.get());
        }
        throw new CommandFailure(ExitCode.INCOMPLETE, String.join("; ", errors));
    }
}
