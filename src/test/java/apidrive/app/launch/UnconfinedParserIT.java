package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.drive.Pictures;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node on a machine where bubblewrap fails, as in a container. */
class UnconfinedParserIT {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runs_ffmpeg_only_if_allowed_and_libre_office_never(boolean isAllowed) throws Exception {
        Path trace = folder.resolve("ffmpeg-ran");
        install("bwrap", "exit 1");
        install("ffmpeg", "touch " + trace + "; exit 1");
        install("soffice", "touch " + folder.resolve("soffice-ran") + "; exit 1");
        try (WarProcess node = WarProcess.start(List.of("env", "PATH=" + folder + ":" + System.getenv("PATH")),
                folder.resolve("log"), Path.of(System.getProperty("apidrive-test.war")), "--port", "0",
                "--data", folder.resolve("data").toString(), "--unconfined-converters=" + isAllowed)) {
            TestClient files = TestClient.of(node.awaitUrl()).under("/api/drive/files/public/");
            files.put("photo.png", Pictures.of("png", 256, 128)).is(201);
            files.put("film.ogv", "OggS").is(201);

            files.get("photo.png?thumbnail=96").is(200);
            files.get("film.ogv?thumbnail=96").is(415);

            assertThat(Files.exists(trace)).isEqualTo(isAllowed);
            assertThat(files.put("letter.rtf", "{\\rtf1 Hello}").is(201).text()).doesNotContain("HasThumbnail");
            files.get("letter.rtf?thumbnail=96").is(415);
            files.get("letter.rtf?pdf").is(415);
            assertThat(folder.resolve("soffice-ran")).doesNotExist();
        }
    }

    private void install(String program, String script) throws IOException {
        Path file = Files.writeString(folder.resolve(program), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
