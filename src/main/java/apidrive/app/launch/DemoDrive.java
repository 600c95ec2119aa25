package apidrive.app.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** The drive of a demo, as an administrator's client of the first node. */
final class DemoDrive {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration STANDBY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final String READ_ME = """
            This drive runs on your machine. Kill one of its nodes, and open this file on another.
            The admin page then says what happened.
            """;
    /** Random bytes, so that the files have chunks in many partitions. */
    private static final Map<String, Integer> SAMPLE_BYTES =
            Map.of("samples/small.bin", 20_000, "samples/medium.bin", 300_000, "samples/large.bin", 1_500_000);

    private final HttpClient http = HttpClient.newHttpClient();
    private final DemoPlan plan;
    private final List<DemoNode> nodes;
    private final String token;

    DemoDrive(DemoPlan plan, List<DemoNode> nodes) {
        this.plan = plan;
        this.nodes = nodes;
        this.token = nodes.get(0).adminToken();
    }

    /**
     * Waits until the drive can lose any node, and adds some files at the first start. Returns the node with the
     * primary; empty if the drive cannot lose it.
     */
    Optional<DemoNode> prepare(PrintWriter out) throws InterruptedException {
        Optional<DemoNode> primary = Optional.empty();
        if (plan.survivesLoss()) {
            DemoMessages.printProgress(out, "waiting for the standbys of the directory");
            long deadline = System.nanoTime() + STANDBY_TIMEOUT.toNanos();
            while (primary.isEmpty() && System.nanoTime() - deadline < 0) {
                Thread.sleep(POLL.toMillis());
                primary = primaryThatMayFail();
            }
        }
        Path marker = plan.data().resolve("has-files");
        try {
            if (Files.notExists(marker)) {
                addFiles();
                Files.createFile(marker);
            }
        } catch (IOException e) {
            DemoMessages.printProgress(out, "the sample files were not stored: " + e.getMessage());
        }
        return primary;
    }

    private Optional<DemoNode> primaryThatMayFail() throws InterruptedException {
        try {
            Document directory = Format.JSON.readDocument(
                    http.send(request("/api/admin/directory").build(), BodyHandlers.ofByteArray()).body());
            List<?> hosts = directory.get("Hosts", List.class).orElseGet(List::of);
            return nodes.stream().filter(node -> directory.number("MayFail").orElse(0) > 0
                    && hosts.contains(node.url().getAuthority())).findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void addFiles() throws IOException, InterruptedException {
        put("read-me.txt", READ_ME.getBytes(UTF_8));
        for (Map.Entry<String, Integer> sample : SAMPLE_BYTES.entrySet()) {
            byte[] bytes = new byte[sample.getValue()];
            new Random().nextBytes(bytes);
            put(sample.getKey(), bytes);
        }
    }

    private void put(String path, byte[] bytes) throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(request("/api/drive/files/public/" + path)
                .header("Accept", Format.JSON_TYPE).PUT(BodyPublishers.ofByteArray(bytes)).build(),
                BodyHandlers.ofString());
        if (answer.statusCode() / 100 != 2) {
            throw new IOException(answer.body());
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(plan.url(1).resolve(path)).timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token);
    }
}
