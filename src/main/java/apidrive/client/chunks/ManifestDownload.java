package apidrive.client.chunks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.http.Candidates;
import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Http;
import apidrive.client.http.Query;
import apidrive.client.http.RequestBatchers;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.common.job.Futures;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.PartialFile;

/** Downloads the chunks that a partial file lacks, a limited number at a time. */
public final class ManifestDownload {
    private static final int MAX_LOST = 100;  // gives up after this many lost chunks; verify reports all

    private final Http http;
    private final Manifest manifest;
    private final PartialFile partialFile;
    private final Progress progress;
    private final NetworkFallback fallback;
    private final List<Server> servers;
    private final List<String> lost = new ArrayList<>();
    private IOException writeFailure;

    /** Also asks {@code extraServers} for chunks that the servers of the manifest lack. */
    public ManifestDownload(Http http, Manifest manifest, PartialFile partialFile, List<ServerUrl> extraServers,
            TransferOptions transfer, Progress progress) {
        this.http = http;
        this.manifest = manifest;
        this.partialFile = partialFile;
        this.progress = progress;
        this.fallback = new NetworkFallback(http, manifest, extraServers, transfer, progress);
        this.servers = fallback.registerEndpoints();
    }

    /** Returns the number of fetched chunks; throws a {@link CommandFailure} if some are still missing. */
    public int run(int connections) throws IOException, InterruptedException {
        RequestBatchers batchers = new RequestBatchers(http, connections, servers.size(), 1);
        int started = 0;
        for (int order = 0; order < manifest.count() && shouldContinue(); order++) {
            if (partialFile.has(order)) {
                continue;
            }
            batchers.acquire(1);
            started++;
            int current = order;
            Query<byte[]> query = new ChunkQuery(batchers, manifest, order);
            fallback.find(query, order, candidates(order)).whenComplete((data, failure) -> {
                try {
                    onResult(current, data, failure);
                } finally {
                    batchers.release(1);
                }
            });
        }
        batchers.awaitAll();
        return result(started);
    }

    private synchronized boolean shouldContinue() {
        return writeFailure == null && lost.size() < MAX_LOST;
    }

    private Candidates candidates(int order) {
        List<Candidate> all = new ArrayList<>();
        for (int endpoint : manifest.endpointsOf(order)) {
            all.add(new Candidate(servers.get(endpoint), endpoint, manifest.endpoints().get(endpoint)));
        }
        return Candidates.leastBusyOf(all);
    }

    private void onResult(int order, byte[] data, Throwable failure) {
        if (failure != null) {
            recordLoss(Futures.unwrap(failure).getMessage());
            return;
        }
        try {
            partialFile.write(order, data);
            progress.advance(data.length);
        } catch (IOException e) {
            synchronized (this) {
                writeFailure = e;
            }
        }
    }

    private synchronized void recordLoss(String message) {
        lost.add(message);
    }

    private synchronized int result(int started) throws IOException {
        if (writeFailure != null) {
            throw writeFailure;
        }
        if (lost.isEmpty()) {
            return started;
        }
        throw new CommandFailure(ExitCode.INCOMPLETE,
                (lost.size() < MAX_LOST ? "" : "at least ") + lost.size() + " of "
                + manifest.count() + " chunks could not be fetched; run the same command again to resume. "
                + "First error: " + lost.get(0));
    }
}
