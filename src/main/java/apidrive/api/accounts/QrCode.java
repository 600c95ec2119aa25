package apidrive.api.accounts;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;

/**
 * A QR code, for a page to draw as SVG.
 *
 * @param size the number of squares per side, including the empty margin
 * @param path the dark squares, as the {@code d} attribute of a filled path
 */
record QrCode(int size, String path) {
    private static final int MAX_BYTES = 2_000;  // the largest code holds 2,331 with this error correction

    /** Throws MALFORMED if the text is empty or too long. */
    static QrCode of(String text) {
        if (text.isEmpty() || text.getBytes(UTF_8).length > MAX_BYTES) {
            throw MALFORMED.because("Text must have 1 to " + MAX_BYTES + " bytes");
        }
        BitMatrix squares = encode(text);
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < squares.getHeight(); y++) {
            for (int x = 0; x < squares.getWidth(); x++) {
                if (squares.get(x, y)) {
                    path.append('M').append(x).append(' ').append(y).append("h1v1h-1z");
                }
            }
        }
        return new QrCode(squares.getWidth(), path.toString());
    }

    private static BitMatrix encode(String text) {
        try {
            return new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, 0, 0,
                    Map.of(EncodeHintType.ERROR_CORRECTION, "M", EncodeHintType.CHARACTER_SET, UTF_8.name()));
        } catch (WriterException e) {
            throw MALFORMED.because("Text does not fit into a QR code", e);
        }
    }
}
