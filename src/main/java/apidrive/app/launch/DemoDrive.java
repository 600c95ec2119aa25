package apidrive.app.launch;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

import apidrive.common.config.SecretFile;
import apidrive.common.wire.Document;
import apidrive.postgres.embedded.Passwords;

/** The drive of a demo, as an administrator's client of the first node. */
final class DemoDrive {
    private static final int PASSWORD_LENGTH = 16;
    private static final Duration STANDBY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final String READ_ME = """
            This drive runs on your machine. Kill one of its nodes, and open this file on another.
            The admin page then says what happened.
            """;
    /** Random bytes, so that the files have chunks in many partitions. */
    private static final Map<String, Integer> SAMPLE_BYTES =
            Map.of("samples/small.bin", 20_000, "samples/medium.bin", 300_000, "samples/large.bin", 1_500_000);

    private final DemoPlan plan;
    private final List<DemoNode> nodes;
    private final DemoClient admin;

    DemoDrive(DemoPlan plan, List<DemoNode> nodes) {
        this.plan = plan;
        this.nodes = nodes;
        this.admin = new DemoClient(HttpClient.newHttpClient(), plan.url(1), nodes.get(0).adminToken());
    }

    /**
     * Waits until the drive can lose any node, and adds people and files at the first start. Returns the node with
     * the primary; empty if the drive cannot lose it.
     */
    Optional<DemoNode> prepare(PrintWriter out) throws InterruptedException {
        Optional<DemoNode> primary = Optional.empty();
        if (plan.survivesLoss()) {
            DemoMessages.printProgress(out, "waiting for the standbys of the directory");
            long deadline = System.nanoTime() + STANDBY_TIMEOUT.toNanos();
            while (primary.isEmpty() && System.nanoTime() - deadline < 0) {
                Thread.sleep(POLL);
                primary = primaryThatMayFail();
            }
        }
        Path marker = plan.data().resolve("has-files");
        try {
            if (Files.notExists(marker)) {
                DemoMessages.printProgress(out, "adding people and files");
                addFiles();
                Files.createFile(marker);  // the company's accounts cannot be created twice
                addCompany();
            }
        } catch (IOException e) {
            DemoMessages.printProgress(out, "the sample files were not all stored: " + e.getMessage());
        }
        return primary;
    }

    private Optional<DemoNode> primaryThatMayFail() throws InterruptedException {
        try {
            Document directory = admin.call("GET", "admin/directory");
            List<?> hosts = directory.get("Hosts", List.class).orElseGet(List::of);
            return nodes.stream().filter(node -> directory.number("MayFail").orElse(0) > 0
                    && hosts.contains(node.url().getAuthority())).findFirst();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private void addFiles() throws IOException, InterruptedException {
        admin.put("public/read-me.txt", 0, READ_ME);
        for (Map.Entry<String, Integer> sample : SAMPLE_BYTES.entrySet()) {
            byte[] bytes = new byte[sample.getValue()];
            new Random().nextBytes(bytes);
            admin.put("public/" + sample.getKey(), 0, bytes);
        }
    }

    private void addCompany() throws IOException, InterruptedException {
        String password = Passwords.random().substring(0, PASSWORD_LENGTH);
        new DemoCompany(admin, password).moveIn();
        SecretFile.replace(plan.passwordFile(), List.of(password));  // the greeting offers a sign-in only with this
    }
}
