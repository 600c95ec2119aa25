package apidrive.parser.picture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

import apidrive.drive.Pictures;
import apidrive.parser.FileSource;
import apidrive.parser.ParserTask;
import apidrive.parser.Parsers;
import apidrive.parser.UnconfinedParsers;
import apidrive.parser.UnreadableFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Needs Debian's packages ffmpeg and libheif-examples. */
class ConvertersIT {
    private static final Parsers PARSERS = new Parsers();
    /** With sound that is too large for the buffers of ffmpeg, which could otherwise seek in a pipe. */
    private static final String FILM = "ffmpeg -i halves.png -f lavfi -i sine=duration=20 -codec:a pcm_s16le ";

    @TempDir
    private Path folder;

    /** Runs its argument like a converter. */
    public static final class Script implements ParserTask {
        @Override
        public byte[] run(SeekableByteChannel file, String script) throws IOException {
            return new ConverterProgram("/bin/sh").run(List.of("-c", script), InputStream.nullInputStream());
        }
    }

    @AfterAll
    static void stop() {
        PARSERS.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {FILM + "index-last.mov", FILM + "-movflags faststart index-first.mov", FILM + "film.mkv",
        "heif-enc halves.png -o one.heic", "heif-enc halves.png halves.png -o two.heic"})
    void shows_the_whole_file_and_refuses_a_damaged_one(String command) throws Exception {
        byte[] file = make(command);

        assertThat(Samples.describe(Samples.thumbnail(PARSERS, file, 96))).isEqualTo("96x48 white black");
        assertThatThrownBy(() -> Samples.thumbnail(PARSERS, Arrays.copyOf(file, 100), 96))
                .isInstanceOf(UnreadableFile.class);
    }

    @Test
    void refuses_a_video_with_huge_frames() throws Exception {
        Files.write(folder.resolve("huge.jpg"), Samples.greyJpeg(8_000, 8_000, false));
        byte[] bomb = make("ffmpeg -i huge.jpg -codec copy bomb.avi");

        assertThatThrownBy(() -> Samples.thumbnail(PARSERS, bomb, 96)).isInstanceOf(UnreadableFile.class);
    }

    @Test
    void refuses_a_heic_that_claims_a_huge_size() throws Exception {
        byte[] photo = make("heif-enc halves.png -o one.heic");
        byte[] bomb = Samples.overwrite(photo, new String(photo, ISO_8859_1).indexOf("ispe") + 8, "0001000000010000");

        assertThatThrownBy(() -> Samples.thumbnail(PARSERS, bomb, 96)).isInstanceOf(UnreadableFile.class);
    }

    @Test
    void ffmpeg_follows_no_playlist() throws Exception {
        make("ffmpeg -i halves.png secret.ts");
        String playlist = "#EXTM3U\n#EXT-X-TARGETDURATION:1\n#EXTINF:1,\n%s\n#EXT-X-ENDLIST\n"
                .formatted(folder.resolve("secret.ts").toUri());
        String asVideo = ThumbnailTask.argument(PictureFormat.OTHER_VIDEO, 96);

        try (Parsers unconfined = UnconfinedParsers.create()) {  // a sandbox would hide the file
            FileSource file = FileSource.of(playlist.getBytes(UTF_8));
            assertThatThrownBy(() -> unconfined.run(ThumbnailTask.class, asVideo, file))
                    .isInstanceOf(UnreadableFile.class);
        }
    }

    @Test
    void a_program_has_a_low_priority_and_the_file_is_blamed_if_it_hangs() throws IOException {
        FileSource file = FileSource.of(new byte[1]);
        try (Parsers parsers = new Parsers()) {
            assertThat(new String(parsers.run(Script.class, "nice", file), UTF_8).strip()).asInt()
                    .isGreaterThanOrEqualTo(10);
            assertThatThrownBy(() -> parsers.run(Script.class, "sleep 300", file)).isInstanceOf(UnreadableFile.class);
        }
    }

    /** Runs a command whose last word names the file that it makes. */
    private byte[] make(String command) throws IOException, InterruptedException {
        Files.write(folder.resolve("halves.png"), Pictures.of("png", 256, 128));
        String[] words = command.split(" ");
        Process process = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return Files.readAllBytes(folder.resolve(words[words.length - 1]));
    }
}
