package apidrive.parser.picture;

import static apidrive.parser.picture.Samples.halves;
import static apidrive.parser.picture.Samples.overwrite;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Stream;

import apidrive.drive.Pictures;
import apidrive.parser.Parsers;
import apidrive.parser.UnreadableFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostileFilesTest {
    private static final Parsers PARSERS = new Parsers();

    @AfterAll
    static void stop() {
        PARSERS.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jpeg", "progressive", "png", "gif", "tiff", "webp", "pdf"})
    void a_file_that_ends_after_its_first_bytes_is_damaged(String format) throws IOException {
        assertRefuses(Arrays.copyOf(format.equals("webp") ? Samples.WEBP : halves(format), 22), "damaged");
    }

    @Test
    void refuses_too_many_pixels_in_each_format() {
        String gif = "474946383961" + "ffffffff000000" + "2c00000000ffffffff00" + "0200";
        String tiff = "4d4d002a00000008" + "0002" + "0100000300000001ffff0000" + "0101000300000001ffff0000"
                + "00000000";

        Stream.of(Samples.greyJpeg(16_000, 16_000, false), Samples.greyJpeg(16_000, 16_000, true),
                        overwrite(Pictures.of("png", 2, 2), 16, "0000800000008000"),
                        overwrite(Samples.WEBP, 21, "ffffff1f"), HexFormat.of().parseHex(gif),
                        HexFormat.of().parseHex(tiff))
                .forEach(file -> assertRefuses(file, "megapixels"));
    }

    @Test
    void a_png_with_one_huge_row_exceeds_the_memory() {
        assertRefuses(overwrite(Pictures.of("png", 2, 2), 16, "%08x%08x".formatted(80_000_000, 1)), "memory");
    }

    @Test
    void a_small_pdf_that_fills_the_heap_does_not_harm_the_next_file() throws IOException {
        byte[] bomb = Samples.pdf("(" + "x".repeat(4 << 20) + ") ", 250, "");

        assertThat(bomb).hasSizeLessThan(10_000);
        assertRefuses(bomb, "memory");
        assertThat(Samples.thumbnail(PARSERS, halves("pdf"), 96).getWidth()).isEqualTo(96);
    }

    @Test
    void says_that_a_pdf_needs_a_password() throws IOException {
        assertRefuses(Samples.pdf("", 1, "secret"), "password");
    }

    @Test
    void a_page_that_cannot_be_drawn_is_not_shown_as_blank() throws IOException {
        assertRefuses(Samples.pdf("/Missing Do", 1, ""), "damaged");
    }

    private static void assertRefuses(byte[] file, String reason) {
        assertThatThrownBy(() -> Samples.thumbnail(PARSERS, file, 96)).isInstanceOf(UnreadableFile.class)
                .hasMessageContaining(reason);
    }
}
