package apidrive.api.pages.samples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.GradientPaint;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.List;
import javax.imageio.ImageIO;

import apidrive.testing.Browser;

/** Files of the types that the pages show. */
public final class SampleFiles {
    private SampleFiles() {
    }

    /** A WebM video of a moving square, encoded by the open page. Each second has {@code padding} extra bytes. */
    public static byte[] film(Browser browser, int seconds, int padding) {
        Object frames = browser.driver.executeAsyncScript("const [seconds, end] = arguments; const frames = [];"
                + "const encoder = new VideoEncoder({error: (error) => end(String(error)), output: (chunk) => {"
                + "  const data = new Uint8Array(chunk.byteLength); chunk.copyTo(data);"
                + "  frames.push(btoa(String.fromCharCode(...data))); }});"
                + "encoder.configure({codec: 'vp8', width: 320, height: 240, bitrate: 200_000});"
                + "const canvas = new OffscreenCanvas(320, 240); const context = canvas.getContext('2d');"
                + "for (let i = 0; i < seconds; i++) { context.fillStyle = `hsl(${6 * i} 60% 50%)`; "
                + "context.fillRect(0, 0, 320, 240);"
                + "  context.fillStyle = 'white'; context.fillRect(5 * i, 2 * i, 40, 40);"
                + "  const frame = new VideoFrame(canvas, {timestamp: i * 1_000_000});"
                + "  encoder.encode(frame, {keyFrame: true}); frame.close(); }"
                + "encoder.flush().then(() => end(frames));", seconds);
        assertThat(frames).isInstanceOf(List.class);
        return WebM.film(((List<?>) frames).stream().map(frame -> Base64.getDecoder().decode((String) frame)).toList(),
                320, 240, padding);
    }

    public static byte[] picture() throws IOException {
        BufferedImage image = new BufferedImage(1_600, 900, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        graphics.setPaint(new GradientPaint(0, 0, new Color(0x2B4162), 0, 900, new Color(0xF5B94A)));
        graphics.fillRect(0, 0, 1_600, 900);
        graphics.setPaint(new Color(0xFFF3C4));
        graphics.fillOval(700, 380, 200, 200);
        graphics.dispose();
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(image, "png", png);
        return png.toByteArray();
    }

    /** A tone as a WAV file with {@code rate} samples a second. */
    public static byte[] sound(int seconds, int rate) {
        int bytes = seconds * rate * 2;
        ByteBuffer sound = ByteBuffer.allocate(44 + bytes).order(ByteOrder.LITTLE_ENDIAN);
        sound.put("RIFF".getBytes(UTF_8)).putInt(36 + bytes).put("WAVEfmt ".getBytes(UTF_8)).putInt(16)
                .putShort((short) 1)
                .putShort((short) 1).putInt(rate).putInt(2 * rate).putShort((short) 2).putShort((short) 16)
                .put("data".getBytes(UTF_8)).putInt(bytes);
        for (int i = 0; i < bytes / 2; i++) {
            sound.putShort((short) (8_000 * Math.sin(2 * Math.PI * 440 * i / rate)));
        }
        return sound.array();
    }

    /** One page with the words "Lake house". */
    public static byte[] pdf() {
        return """
                %PDF-1.4
                1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
                2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj
                3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R
                /Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>> endobj
                4 0 obj <</Length 40>> stream
                BT /F 24 Tf 72 760 Td (Lake house) Tj ET
                endstream endobj
                trailer <</Root 1 0 R>>
                """.getBytes(UTF_8);
    }
}
