package apidrive.parser.picture;

import static apidrive.parser.picture.Samples.describe;
import static apidrive.parser.picture.Samples.greyJpeg;
import static apidrive.parser.picture.Samples.halves;
import static apidrive.parser.picture.Samples.insert;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.Color;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.Raster;
import java.awt.image.WritableRaster;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.imageio.IIOImage;
import javax.imageio.ImageTypeSpecifier;

import apidrive.drive.Pictures;
import apidrive.parser.Parsers;
import apidrive.parser.UnreadableFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ThumbnailTaskTest {
    private static final Parsers PARSERS = new Parsers();

    @AfterAll
    static void stop() {
        PARSERS.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jpeg", "progressive", "png", "gif", "tiff", "bmp", "pdf"})
    void scales_down_and_keeps_the_proportions(String format) throws IOException {
        assertThat(describe(thumbnail(halves(format)))).isEqualTo("96x48 white black");
    }

    @ParameterizedTest
    @ValueSource(strings = {"viewBox='0 0 2 1'", "viewBox='0 0 2 1' width='2000000' height='1000000'"})
    void draws_an_svg_of_any_size(String size) throws IOException {
        String svg = """
                <?xml version='1.0'?><!DOCTYPE svg PUBLIC '-//W3C//DTD SVG 1.1//EN' 'http://127.0.0.1:9/svg11.dtd'>
                <svg xmlns='http://www.w3.org/2000/svg' %s><text font-size='1'>Hidden</text>
                <rect width='2' height='1' fill='white'/><rect x='1' width='1' height='1'/></svg>""".formatted(size);

        assertThat(describe(thumbnail(svg.getBytes(UTF_8)))).isEqualTo("96x48 white black");
    }

    @Test
    void reads_a_jpeg_of_200_megapixels() throws IOException {
        assertThat(describe(thumbnail(greyJpeg(16_384, 12_288, false)))).isEqualTo("96x72 grey grey");
    }

    @Test
    void reads_a_progressive_jpeg_of_at_most_25_megapixels() throws IOException {
        assertThat(describe(thumbnail(greyJpeg(5_000, 5_000, true)))).isEqualTo("96x96 grey grey");
        assertThatThrownBy(() -> thumbnail(greyJpeg(5_000, 5_001, true))).isInstanceOf(UnreadableFile.class)
                .hasMessageContaining("25 megapixels");
    }

    @Test
    void turns_a_photo_as_its_exif_orientation_says() throws IOException {
        String turnLeft = "ffe10022457869660000" + "4d4d002a00000008" + "0001011200030000000100080000" + "00000000";

        assertThat(describe(thumbnail(insert(halves("jpeg"), 2, turnLeft)))).isEqualTo("48x96 black white");
    }

    @Test
    void keeps_the_transparency_of_a_webp_and_does_not_enlarge() throws IOException {
        BufferedImage small = thumbnail(Samples.WEBP);

        assertThat(List.of(small.getWidth(), small.getRGB(0, 0))).containsExactly(1, 0);
    }

    @Test
    void a_transparent_picture_stays_below_the_largest_size() throws IOException {
        byte[] wide = Pictures.encode("png", new BufferedImage(1_280, 2, BufferedImage.TYPE_INT_ARGB));

        assertThat(Samples.thumbnail(PARSERS, wide, 1_280).getWidth()).isEqualTo(640);
    }

    @Test
    void grey_with_transparency_keeps_its_shade() throws IOException {
        BufferedImage grey =
                ImageTypeSpecifier.createGrayscale(8, DataBuffer.TYPE_BYTE, false, false).createBufferedImage(1, 1);
        grey.getRaster().setPixel(0, 0, new int[] {128, 255});

        assertThat(describe(thumbnail(Pictures.encode("png", grey)))).isEqualTo("1x1 grey grey");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void applies_a_colour_profile_and_ignores_a_faulty_one(boolean isProgressive) throws IOException {
        byte[] photo = greyJpeg(800, 800, isProgressive);
        byte[] linear = ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();

        assertThat(describe(thumbnail(withProfile(photo, linear)))).endsWith("light");
        assertThat(describe(thumbnail(withProfile(photo, Arrays.copyOf(linear, 150))))).endsWith("grey");
    }

    /** Adobe's programs store inverted inks. The transform 0 is CMYK, and 2 is YCCK. */
    @ParameterizedTest
    @CsvSource({"0, 0, 255, 255", "2, 76, 85, 255"})
    void cyan_ink_looks_as_it_does_in_print(int transform, int first, int second, int third) throws IOException {
        WritableRaster inks = Raster.createInterleavedRaster(DataBuffer.TYPE_BYTE, 1, 1, 4, null);
        inks.setPixel(0, 0, new int[] {first, second, third, 255});
        byte[] photo = Samples.jpeg(new IIOImage(inks, null, null), false);

        Color cyan = new Color(thumbnail(insert(photo, 2, "ffee000e41646f6265006400000000" + "0" + transform))
                .getRGB(0, 0));

        assertThat(cyan.getRed()).isLessThan(40);
        assertThat(cyan.getGreen()).isBetween(150, 200);
        assertThat(cyan.getBlue()).isGreaterThan(210);
    }

    private static byte[] withProfile(byte[] jpeg, byte[] profile) {
        return insert(jpeg, 2, "ffe2%04x".formatted(16 + profile.length) + "4943435f50524f46494c4500" + "0101"
                + HexFormat.of().formatHex(profile));
    }

    private static BufferedImage thumbnail(byte[] file) throws IOException {
        return Samples.thumbnail(PARSERS, file, 96);
    }
}
