package apidrive.client;

import java.time.Duration;
import java.util.List;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.login.ServerOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sync-replicas}: makes a server compare its chunks with all peers. */
@Command(name = "sync-replicas",
        description = "Makes a server compare its chunks with all peers and fetch missing ones.")
final class SyncReplicasCommand extends Subcommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Document NOTHING = new Document();

    @Mixin
    private ServerOptions server;

    @Option(names = "--wait", paramLabel = "DURATION", description = "Wait this long for the server to sync with all "
            + "reachable peers and make all copies. Exit code 3 if it takes longer.")
    private Duration maxWait;

    @Override
    public Integer call() throws InterruptedException {
        List<String> before = lastSyncs(fetchStatus());
        server.admin("POST", "network/sync", NOTHING, TIMEOUT);
        Document status = fetchStatus();
        if (maxWait != null) {
            long start = System.nanoTime();
            while (!isDone(status, before) && Duration.ofNanos(System.nanoTime() - start).compareTo(maxWait) < 0) {
                Thread.sleep(POLL_INTERVAL);
                status = fetchStatus();
            }
        }
        out().println(pendingCopies(status) + " copies are pending, " + Table.value(heal(status), "Failing")
                + " of them failed on the last attempt");
        return maxWait == null || isDone(status, before) ? ExitCode.DONE : ExitCode.INCOMPLETE;
    }

    private Document fetchStatus() throws InterruptedException {
        return server.admin("GET", "network/repair", NOTHING, TIMEOUT);
    }

    private static boolean isDone(Document status, List<String> before) {
        return pendingCopies(status) == 0 && lastSyncs(status).stream().noneMatch(before::contains);
    }

    /** Returns one string per peer: its id and the time of its last sync. A changed string means a new sync. */
    private static List<String> lastSyncs(Document status) {
        return status.documents("Sync").stream().map(peer -> Table.value(peer, "Id") + " " + Table.value(peer, "At"))
                .toList();
    }

    private static long pendingCopies(Document status) {
        return heal(status).number("Copies").orElse(0);
    }

    private static Document heal(Document status) {
        return status.get("Heal", Document.class).orElse(NOTHING);
    }
}
