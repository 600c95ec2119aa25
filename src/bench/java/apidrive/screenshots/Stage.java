package apidrive.screenshots;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import apidrive.common.wire.Document;
import apidrive.testing.TestClient;

/** The servers that {@code ops/screenshots} has started in a folder: the demo, and a new drive of one server. */
final class Stage {
    private static final int NEW_DRIVE = 4;  // ports after the demo's first
    private static final String PRELUDE = """
            set -e
            apidrive() { java -XX:TieredStopAtLevel=1 -jar "$WAR" "$@"; }
            aws() { command aws --endpoint-url "$DRIVE/s3" "$@"; }
            """;

    private final Path folder;
    private final int port;
    private final Map<String, TestClient> sessions = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();

    Stage(Path folder, int port) {
        this.folder = folder;
        this.port = port;
    }

    URI demo() {
        return URI.create("http://127.0.0.1:" + port);
    }

    URI newDrive() {
        return URI.create("http://127.0.0.1:" + (port + NEW_DRIVE));
    }

    /** Reads a file of the folder. */
    String read(String file) throws IOException {
        return Files.readString(folder.resolve(file)).strip();
    }

    /** Returns a client with a session of one of the demo's people. It takes paths below {@code /api/}. */
    TestClient as(String name) throws IOException {
        String password = read("demo/password");
        TestClient visitor = TestClient.of(demo()).under("/api/");
        return sessions.computeIfAbsent(name,
                _ -> visitor.session(visitor.json("POST", "drive/session", "Name", name, "Password", password)));
    }

    /** Gives Jonas a quota and large files, so that his storage figures have something to show. */
    void fillUpJonas() throws IOException {
        TestClient files = as("jonas").under("/api/drive/files/jonas/");
        if (files.head("Workshop.mp4").status() == 404) {
            as("mara").ok("PUT", "admin/spaces/jonas", "Quota", 50_000_000);
            files.put("Workshop.mp4", new byte[32_000_000]).is(201);
            files.put("Outtakes.mp4", new byte[6_000_000]).is(201);
            files.post("Outtakes.mp4?trash").ok();
        }
    }

    /** Returns a new link to the admin page of the new drive. */
    String newDriveLink() throws IOException, InterruptedException {
        return Pattern.compile("https://\\S+").matcher(shell("apidrive admin-link --data ../new")).results()
                .map(MatchResult::group).findFirst().orElseThrow();
    }

    /** Kills the demo's last node, and returns its address. */
    String killNode() throws IOException {
        MatchResult row = Pattern.compile("(?m)^3 +(\\d+) +\\S+ +http://([^/]+)").matcher(read("demo.log")).results()
                .findFirst().orElseThrow();
        Path own = folder.resolve("demo/node-3").toAbsolutePath().normalize();
        ProcessHandle.of(Long.parseLong(row.group(1)))
                .filter(process -> process.info().commandLine().orElse("").contains(own.toString()))
                .ifPresent(ProcessHandle::destroyForcibly);
        return row.group(2);
    }

    /** The folder in which commands run. */
    Path home() throws IOException {
        return Files.createDirectories(folder.resolve("home"));
    }

    /** Runs commands with Jonas's settings for apidrive, aws and rclone. Returns each with its output. */
    String terminal(String... commands) throws IOException, InterruptedException {
        if (!environment.containsKey("AWS_ACCESS_KEY_ID")) {
            setUpPrograms();
        }
        StringBuilder screen = new StringBuilder();
        for (String command : commands) {
            screen.append("$ ").append(command).append('\n').append(shell(command));
        }
        return screen.toString();
    }

    private void setUpPrograms() throws IOException, InterruptedException {
        Document key = as("jonas").ok("POST", "drive/account/credentials", "Kind", "access-key", "Name", "Shop");
        Document dav = as("jonas").ok("POST", "drive/account/credentials", "Kind", "app-password", "Name", "rclone");
        environment.putAll(Map.of("AWS_ACCESS_KEY_ID", key.text("User").orElseThrow(),
                "AWS_SECRET_ACCESS_KEY", key.text("Secret").orElseThrow(), "AWS_DEFAULT_REGION", "us-east-1",
                "AWS_PAGER", "", "DRIVE", demo().toString(), "DAV_PASSWORD", dav.text("Secret").orElseThrow()));
        shell("""
                apidrive login $DRIVE --user mara --password-file ../demo/password
                mkdir -p old
                apidrive cp -r drive:/Photos old/pictures
                apidrive cp -r drive:@marketing/Campaigns 'old/Team folder'
                apidrive cp 'drive:/Contracts/Lease of the shop.pdf' Lease.pdf
                cp -r old/pictures photos
                apidrive login $DRIVE --user jonas --password-file ../demo/password""");
    }

    /** Runs a script, and returns its output. */
    private String shell(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", PRELUDE + script).directory(home().toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.matches(".*JAVA.*OPTIONS|(AWS|RCLONE|APIDRIVE)_.*"));
        builder.environment().putAll(environment);
        builder.environment().putAll(Map.of("WAR", Path.of("target/apidrive.war").toAbsolutePath().toString(),
                "XDG_CONFIG_HOME", home() + "/.config", "RCLONE_CONFIG", home() + "/rclone.conf",
                "AWS_CONFIG_FILE", home() + "/aws.conf"));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes());
        if (process.waitFor() != 0) {
            throw new IllegalStateException(script + " failed:\n" + output);
        }
        return output;
    }
}
