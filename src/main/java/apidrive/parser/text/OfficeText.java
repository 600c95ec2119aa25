package apidrive.parser.text;

import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.Arrays;
import java.util.HexFormat;

import apidrive.parser.UnreadableFile;
import com.google.common.primitives.Bytes;

/** Recognizes the format of an office file by its bytes, and reads its text. */
final class OfficeText {
    private static final String NEEDS_PASSWORD = "This file needs a password";
    /** Begins the older formats, and also the newer ones if they are encrypted ([MS-CFB], [MS-OFFCRYPTO]). */
    private static final byte[] COMPOUND_FILE = HexFormat.of().parseHex("d0cf11e0a1b11ae1");
    private static final byte[] ENCRYPTED_STREAM = "EncryptedPackage".getBytes(UTF_16LE);
    private static final int SEARCHED_BYTES = 8 << 20;  // for the name of that stream, which is usually near the start

    private OfficeText() {
    }

    static void read(SeekableByteChannel file, TextBuilder text, boolean isFormatted) throws IOException {
        InputStream start = Channels.newInputStream(file);
        if (Arrays.equals(start.readNBytes(COMPOUND_FILE.length), COMPOUND_FILE)) {
            boolean isEncrypted = Bytes.indexOf(start.readNBytes(SEARCHED_BYTES), ENCRYPTED_STREAM) >= 0;
            throw new UnreadableFile(isEncrypted ? NEEDS_PASSWORD
                    : "This file has an old Office format; save it as .docx, .xlsx or .pptx to see its text");
        }
        try (OfficeArchive archive = new OfficeArchive(file)) {
            if (OpenDocumentText.isEncrypted(archive)) {
                throw new UnreadableFile(NEEDS_PASSWORD);
            }
            String main = archive.related("", "officeDocument").stream().findFirst().orElse("");
            if (main.isEmpty()) {
                new OpenDocumentText(archive, text).read();
            } else if (main.endsWith("workbook.xml")) {
                new WorkbookText(archive, text, new NumberFormats(isFormatted)).read(main);
            } else if (main.endsWith("presentation.xml")) {
                new OpenXmlText(archive, text).readSlides(main);
            } else {
                new OpenXmlText(archive, text).readDocument(main);
            }
        }
        if (text.toString().isBlank()) {
            throw new UnreadableFile("This file has no text");
        }
    }
}
