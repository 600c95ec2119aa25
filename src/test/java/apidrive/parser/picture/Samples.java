package apidrive.parser.picture;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;

import apidrive.drive.Pictures;
import apidrive.parser.FileSource;
import apidrive.parser.Parsers;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;

/** Makes files for thumbnails. */
final class Samples {
    /** One transparent pixel. */
    static final byte[] WEBP = Base64.getDecoder().decode("UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==");

    private Samples() {
    }

    /** Returns a file of 1,440 by 720 pixels whose left half is white, and whose right half is black. */
    static byte[] halves(String format) throws IOException {
        return switch (format) {
            case "pdf" -> pdf("720 0 720 720 re f", 1, "");
            case "progressive" -> jpeg(new IIOImage(Pictures.read(halves("png")), null, null), true);
            default -> Pictures.of(format, 1_440, 720);
        };
    }

    /** Returns a PDF whose page repeats these operators; {@code password} may be empty. */
    static byte[] pdf(String operators, int times, String password) throws IOException {
        try (PDDocument document = new PDDocument()) {
            PDPage page = new PDPage(new PDRectangle(1_440, 720));
            PDStream content = new PDStream(document, new ByteArrayInputStream(operators.getBytes(UTF_8)),
                    COSName.FLATE_DECODE);
            page.setContents(Collections.nCopies(times, content));
            document.addPage(page);
            if (!password.isEmpty()) {
                document.protect(new StandardProtectionPolicy(password, password, new AccessPermission()));
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            document.save(bytes);
            return bytes.toByteArray();
        }
    }

    static byte[] jpeg(IIOImage picture, boolean isProgressive) throws IOException {
        ImageWriter writer = ImageIO.getImageWritersByFormatName("jpeg").next();
        ImageWriteParam parameters = writer.getDefaultWriteParam();
        parameters.setProgressiveMode(isProgressive ? ImageWriteParam.MODE_DEFAULT : ImageWriteParam.MODE_DISABLED);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ImageOutputStream out = ImageIO.createImageOutputStream(bytes)) {
            writer.setOutput(out);
            writer.write(null, picture, parameters);
        }
        return bytes.toByteArray();
    }

    /** Returns a grey JPEG of three components. All its coefficients are zero, and have a code of one bit. */
    static byte[] greyJpeg(int width, int height, boolean isProgressive) {
        String oneCode = "01" + "00".repeat(16);
        String tables = "ffdb004300" + "01".repeat(64) + "ffc4001400" + oneCode + "ffc4001410" + oneCode;
        String frame = "ffc%d001108%04x%04x03011100021100031100".formatted(isProgressive ? 2 : 0, height, width);
        String scan = "ffda000c03010002000300" + (isProgressive ? "000000" : "003f00");
        return HexFormat.of().parseHex("ffd8" + tables + frame + scan + "00".repeat(width * height / 64) + "ffd9");
    }

    static byte[] insert(byte[] file, int at, String hex) {
        return ByteBuffer.allocate(file.length + hex.length() / 2).put(file, 0, at).put(HexFormat.of().parseHex(hex))
                .put(file, at, file.length - at).array();
    }

    static byte[] overwrite(byte[] file, int at, String hex) {
        return ByteBuffer.wrap(file.clone()).put(at, HexFormat.of().parseHex(hex)).array();
    }

    static BufferedImage thumbnail(Parsers parsers, byte[] file, int side) throws IOException {
        String argument = ThumbnailTask.argument(PictureFormat.detect(file).orElseThrow(), side);
        return Pictures.read(parsers.run(ThumbnailTask.class, argument, FileSource.of(file)));
    }

    /** Returns the size, and the shades of the top left and bottom right corners, such as "96x48 white black". */
    static String describe(BufferedImage picture) {
        return picture.getWidth() + "x" + picture.getHeight() + " " + shade(picture.getRGB(0, 0)) + " "
                + shade(picture.getRGB(picture.getWidth() - 1, picture.getHeight() - 1));
    }

    private static String shade(int rgb) {
        return List.of("black", "dark", "grey", "light", "white").get(new Color(rgb).getGreen() * 5 / 256);
    }
}
