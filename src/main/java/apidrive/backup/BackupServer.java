package apidrive.backup;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import apidrive.backup.source.Segment;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.Http;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.StreamedBody;
import apidrive.common.job.Threads;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;
import apidrive.directory.dumps.catalog.CatalogItem;

/**
 * The full node that a backup reads from. The drive holds back releases from the construction until {@link #close}, or
 * until some minutes after this process is killed. Methods throw a {@link CommandFailure} if the node refuses, or
 * stays away for two minutes. Thread-safe.
 */
final class BackupServer implements BackupSource, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofHours(12);  // the node answers after its dump
    private static final Duration RENEWAL = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int OK = 200;
    private static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

    private final NodeQuery node;
    private final URI hold;
    private final Http http;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Threads.named("apidrive-backup-hold"));

    BackupServer(NodeQuery node, Consumer<String> notes) throws InterruptedException {
        this.node = node;
        this.hold = route("holds/" + node.send("POST", route("holds"), new Document()).id("Id").orElseThrow());
        this.http = new Http(TIMEOUT, node.tokens());
        timer.scheduleWithFixedDelay(() -> renew(notes), RENEWAL.toSeconds(), RENEWAL.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void saveSnapshot(Path file) throws IOException, InterruptedException {
        try (Http patient = new Http(SNAPSHOT_TIMEOUT, node.tokens());
             FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            StreamedBody body = new StreamedBody(Long.MAX_VALUE, bytes -> {
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
            });
            Optional<RequestFailure> failure = patient.stream(route("snapshot"), Map.of(), OK, body);
            body.finish();
            if (failure.isPresent()) {
                throw interrupted(failure.get());
            }
        }
    }

    @Override
    public byte[] segment(CatalogItem item, int number) throws InterruptedException {
        Retries retries = new Retries(TIMEOUT, PAUSE);
        for (int attempt = 1; ; attempt++) {
            RequestFailure failure;
            try {
                ServerResponse answer = http.exchange("POST", route("segments/" + number),
                        BodyPublishers.ofString(item.line()), Map.of("Content-Type", "text/plain"),
                        Segment.MAX_ENCODED_BYTES).get();
                if (answer.status() == OK) {
                    return answer.body();
                }
                failure = requireTemporary(answer, attempt);
            } catch (ExecutionException e) {
                failure = RequestFailure.of(e.getCause());
            }
            retries.pauseOrThrow(interrupted(failure));
        }
    }

    @Override
    public String describe(CatalogItem item) throws InterruptedException {
        return item.describe(node.get(route("names/" + item.pin())).text("Name").orElse(""));
    }

    /** Tells the drive how the backup has ended, for its admin page and alerts. */
    void report(Document result, Consumer<String> notes) throws InterruptedException {
        try {
            node.send("POST", route("results"), result);
        } catch (CommandFailure e) {
            notes.accept("The admin page will not show this backup: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        try (http) {
            node.delete(hold, Map.of());
        } catch (CommandFailure _) {
            // the hold ends by itself
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private RequestFailure requireTemporary(ServerResponse answer, int attempt) {
        Optional<Problem> problem = answer.problem();
        if (problem.filter(found -> BackupSource.isMissing(found, attempt)).isPresent()) {
            throw problem.get().because(answer.document().text("detail").orElse(answer.describe()));
        }
        if (!TEMPORARY.contains(answer.status())) {
            throw interrupted(RequestFailure.of(answer));
        }
        return RequestFailure.of(answer);
    }

    private void renew(Consumer<String> notes) {
        try {
            node.send("PUT", hold, new Document());
        } catch (CommandFailure e) {
            notes.accept("The drive may release deleted files before they are copied: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private CommandFailure interrupted(RequestFailure failure) {
        return new CommandFailure(ExitCode.INCOMPLETE, failure.messageFor(node.server())
                + ". The backup is unfinished; run the same command again, with any full node, to resume it.");
    }

    private URI route(String path) {
        return node.server().admin("backup/" + path);
    }
}
