package apidrive.api.objects;

import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Digest;
import apidrive.testing.Programs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores and reads objects with curl. */
class CurlIT {
    private static final AtomicInteger TESTS = new AtomicInteger();
    @Shared
    private static TestNode node;

    /** Differs between the tests, because an object keeps the name that its first upload gave it. */
    private final byte[] data = random(3_000_000 + TESTS.incrementAndGet());

    @TempDir
    private Path folder;

    @Test
    void uploads_resumes_a_download_and_saves_under_the_file_name() throws Exception {
        Files.write(folder.resolve("film.mp4"), data);
        String location = header(curl("-si", "-T", "film.mp4", "-H", "Content-Type: video/mp4",
                url("/api/drive/object?name=film.mp4")), "Location");
        Files.write(folder.resolve("half"), Arrays.copyOf(data, 1_234_567));
        curl("-s", "-o", "half", "-C", "-", url(location));
        assertThat(folder.resolve("half")).binaryContent().isEqualTo(data);

        Path downloads = Files.createDirectory(folder.resolve("downloads"));
        curl("-s", "-OJ", "--output-dir", "downloads", url(location + "?download"));
        assertThat(downloads.resolve("film.mp4")).binaryContent().isEqualTo(data);

        curl("-s", "-o", "part", "-r", "1000000-1000009", url(location));
        assertThat(folder.resolve("part")).binaryContent().isEqualTo(Arrays.copyOfRange(data, 1_000_000, 1_000_010));
    }

    @Test
    void resumes_an_upload_after_timeouts() throws Exception {
        Files.write(folder.resolve("film.mp4"), data);
        String upload = url(
                header(curl("-si", "-X", "POST", "-H", "Tus-Resumable: 1.0.0", "-H", "Upload-Length: " + data.length,
                url("/api/drive/upload")), "Location"));
        int cuts = 0;
        String object = null;
        for (int tries = 0; object == null && tries < 60; tries++) {
            String status = curl("-sI", "-H", "Tus-Resumable: 1.0.0", upload);
            int offset = Integer.parseInt(header(status, "Upload-Offset"));
            Files.write(folder.resolve("rest"), Arrays.copyOfRange(data, offset, data.length));
            String answer = curl("-si", "-X", "PATCH", "--max-time", "1", "--limit-rate", "700k", "-H",
                    "Tus-Resumable: 1.0.0", "-H",
                    "Upload-Offset: " + offset, "-H", "Content-Type: application/offset+octet-stream", "--data-binary",
                    "@rest", upload);
            cuts += answer.contains("204") ? 0 : 1;
            object = header(curl("-sI", "-H", "Tus-Resumable: 1.0.0", upload), "Object-Location");
        }
        assertThat(cuts).as("cut off at least twice").isGreaterThanOrEqualTo(2);
        curl("-s", "-o", "back", url(object));
        assertThat(folder.resolve("back")).binaryContent().isEqualTo(data);
    }

    @Test
    void an_upload_in_parts_has_the_root_of_a_plain_upload() throws Exception {
        Files.write(folder.resolve("film.mp4"), data);
        String plain = header(curl("-si", "--data-binary", "@film.mp4", url("/api/drive/object")), "Location");
        String resumable = header(curl("-si", "--data-binary", "@film.mp4", "-H", "Tus-Resumable: 1.0.0",
                "-H", "Upload-Length: " + data.length, "-H", "Content-Type: application/offset+octet-stream",
                url("/api/drive/upload")), "Object-Location");

        assertThat(resumable).isNotNull().isEqualTo(plain);
        assertThat(header(curl("-sI", url(plain)), "ETag")).isEqualTo("\"" + Digest.of(data) + "\"");
        assertThat(curl("-s", "-r", "0-99,2000000-2000099", url(plain)))
                .contains("Content-Range: bytes 0-99/", "Content-Range: bytes 2000000-2000099/");
    }

    /** Runs curl, which may fail, and returns its output. */
    private String curl(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("curl", "--noproxy", "*"));
        command.addAll(List.of(arguments));
        Process process = Programs.start(new ProcessBuilder(command).directory(folder.toFile()));
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        process.waitFor();
        return out;
    }

    private static String url(String path) {
        return node.uri(path).toString();
    }

    /** Returns the last value of a header; null if there is none. */
    private static String header(String answer, String name) {
        return answer.lines().filter(line -> line.toLowerCase().startsWith(name.toLowerCase() + ": "))
                .map(line -> line.substring(name.length() + 2).strip()).reduce((first, last) -> last).orElse(null);
    }
}
