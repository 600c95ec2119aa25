package apidrive.parser.picture;

import static apidrive.parser.picture.Samples.halves;
import static apidrive.parser.picture.Samples.overwrite;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.drive.Pictures;
import apidrive.parser.Parsers;
import apidrive.parser.UnreadableFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostileFilesTest {
    private static final Parsers PARSERS = new Parsers();

    @AfterAll
    static void stop() {
        PARSERS.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jpeg", "progressive", "png", "gif", "tiff", "webp", "bmp", "pdf"})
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

    @Test
    void an_svg_loads_no_other_file(@TempDir Path folder) throws IOException {
        byte[] png = halves("png");
        String image = "<image width='9' height='9' preserveAspectRatio='none' href='%s'/>";
        URI outside = Files.write(folder.resolve("a.png"), png).toUri();
        String inside = "data:image/png;base64," + Base64.getEncoder().encodeToString(png);

        assertThat(drawUnconfined(image.formatted(inside), folder).getRGB(20, 40)).isEqualTo(Color.WHITE.getRGB());
        assertThat(drawUnconfined(image.formatted(outside), folder).getRGB(20, 40)).isZero();
    }

    @Test
    void an_svg_cannot_multiply_itself() {
        String uses = IntStream.range(1, 7).mapToObj(level -> "<g id='g" + level + "'>"
                + ("<use href='#g" + (level - 1) + "'/>").repeat(10) + "</g>").collect(joining());

        assertRefuses(svg("", "<rect id='g0' width='1' height='1'/>" + uses), "damaged");
        assertRefuses(svg("<!DOCTYPE svg [<!ENTITY a 'red'>]>", "<rect width='9' height='9' fill='&a;'/>"), "damaged");
    }

    /** The sandbox would hide the other file anyway, but not each server has one. */
    private static BufferedImage drawUnconfined(String content, Path folder) throws IOException {
        try (SeekableByteChannel file = Files.newByteChannel(Files.write(folder.resolve("a.svg"), svg("", content)))) {
            return Drawing.render(file, 96);
        }
    }

    private static byte[] svg(String prologue, String content) {
        return (prologue + "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9 9'>" + content + "</svg>")
                .getBytes(UTF_8);
    }

    private static void assertRefuses(byte[] file, String reason) {
        assertThatThrownBy(() -> Samples.thumbnail(PARSERS, file, 96)).isInstanceOf(UnreadableFile.class)
                .hasMessageContaining(reason);
    }
}
