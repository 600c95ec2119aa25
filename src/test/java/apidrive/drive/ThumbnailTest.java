package apidrive.drive;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntFunction;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThumbnailTest {
    private static final int PNG_HEADER_BYTES = 33;

    @ParameterizedTest
    @ValueSource(strings = {"jpeg", "png", "gif"})
    void scales_down_and_keeps_the_proportions(String format) throws IOException {
        BufferedImage small = thumbnail(Pictures.of(format, 1_440, 60));

        assertThat(List.of(small.getWidth(), small.getHeight())).containsExactly(96, 4);
    }

    @Test
    void turns_a_photo_as_its_exif_orientation_says() throws IOException {
        String turnClockwise = "ffe10022457869660000" + "4d4d002a00000008" + "0001011200030000000100060000"
                + "00000000";

        BufferedImage small = thumbnail(insert(Pictures.of("jpeg", 200, 100), 2, turnClockwise));

        assertThat(List.of(small.getWidth(), small.getHeight())).containsExactly(48, 96);
        assertThat(new Color(small.getRGB(24, 5)).getRed()).isGreaterThan(240);
        assertThat(new Color(small.getRGB(24, 90)).getRed()).isLessThan(15);
    }

    @Test
    void keeps_transparency_and_does_not_enlarge() throws IOException {
        BufferedImage small = thumbnail(Pictures.encode("png", new BufferedImage(9, 9, BufferedImage.TYPE_INT_ARGB)));

        assertThat(List.of(small.getWidth(), small.getRGB(0, 0))).containsExactly(9, 0);
    }

    @Test
    void a_transparent_picture_stays_below_the_largest_size() throws IOException {
        byte[] wide = Pictures.encode("png", new BufferedImage(1_280, 2, BufferedImage.TYPE_INT_ARGB));

        assertThat(Pictures.read(Thumbnail.of(wide, 1_280).orElseThrow().bytes()).getWidth()).isEqualTo(640);
    }

    @Test
    void refuses_too_many_pixels_and_other_formats() {
        assertThat(List.of(blackPng(6_000, 5_001), blackPng(30_001, 1), Pictures.of("bmp", 2, 2), new byte[0]))
                .allMatch(file -> Thumbnail.of(file, 96).isEmpty());
    }

    @Test
    void stops_at_a_flood_of_metadata_blocks() {
        String block = "00000000" + "61624364" + "00000000";

        assertThat(Thumbnail.of(insert(blackPng(2, 2), PNG_HEADER_BYTES, block), 96)).isPresent();
        assertThat(Thumbnail.of(insert(blackPng(2, 2), PNG_HEADER_BYTES, block.repeat(300_000)), 96)).isEmpty();
    }

    @Test
    void neither_inflates_metadata_nor_trusts_its_length() {
        // With a palette, the JDK reads metadata blocks even if it is told to ignore them.
        byte[] png = Pictures.encode("png", new BufferedImage(2, 2, BufferedImage.TYPE_BYTE_INDEXED));
        String textThatCannotBeInflated = "00000005" + "7a545874" + "610000ffff" + "00000000";
        String blockOfTwoGigabytes = "7ffffff0" + "61624364";

        assertThat(Thumbnail.of(insert(png, PNG_HEADER_BYTES, textThatCannotBeInflated), 96)).isPresent();
        assertThat(Thumbnail.of(insert(png, PNG_HEADER_BYTES, blockOfTwoGigabytes), 96)).isEmpty();
    }

    @Test
    void refuses_a_huge_suggested_palette() {
        byte[] png = Pictures.encode("png", new BufferedImage(2, 2, BufferedImage.TYPE_BYTE_INDEXED));
        IntFunction<String> palette = colours -> "%08x".formatted(3 + 6 * colours) + "73504c54" + "610008"
                + "00".repeat(6 * colours + 4);

        assertThat(Thumbnail.of(insert(png, PNG_HEADER_BYTES, palette.apply(256)), 96)).isPresent();
        assertThat(Thumbnail.of(insert(png, PNG_HEADER_BYTES, palette.apply(25_000)), 96)).isEmpty();
    }

    @Test
    void gives_no_colour_profile_to_the_decoder() {
        BufferedImage grey = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB);
        grey.setRGB(0, 0, Color.GRAY.getRGB());
        byte[] photo = Pictures.encode("jpeg", grey);
        byte[] profile = ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();
        String segment = "ffe2%04x".formatted(16 + profile.length) + "4943435f50524f46494c4500" + "0101"
                + HexFormat.of().formatHex(profile);

        assertThat(Thumbnail.of(insert(photo, 2, segment), 96).orElseThrow().bytes())
                .isEqualTo(Thumbnail.of(photo, 96).orElseThrow().bytes());
    }

    private static BufferedImage thumbnail(byte[] file) throws IOException {
        return Pictures.read(Thumbnail.of(file, 96).orElseThrow().bytes());
    }

    private static byte[] blackPng(int width, int height) {
        return Pictures.encode("png", new BufferedImage(width, height, BufferedImage.TYPE_BYTE_BINARY));
    }

    private static byte[] insert(byte[] file, int at, String hex) {
        return ByteBuffer.allocate(file.length + hex.length() / 2).put(file, 0, at).put(HexFormat.of().parseHex(hex))
                .put(file, at, file.length - at).array();
    }
}
