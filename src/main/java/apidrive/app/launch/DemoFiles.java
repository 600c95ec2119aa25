package apidrive.app.launch;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Random;

import javax.imageio.ImageIO;

/** Makes the pictures and PDF files of a demo. It uses no fonts, which a server may lack. */
final class DemoFiles {
    private static final int WIDTH = 1200;
    private static final int HEIGHT = 800;
    private static final int RIDGES = 5;

    private DemoFiles() {
    }

    /** Draws hills that fade from the colour of the ground to that of the sky, as a PNG. Colours are 0xRRGGBB. */
    static byte[] landscape(int sky, int ground) throws IOException {
        Random random = new Random(sky + ground);
        BufferedImage picture = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
        Graphics2D pen = picture.createGraphics();
        pen.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        pen.setColor(new Color(sky));
        pen.fillRect(0, 0, WIDTH, HEIGHT);
        pen.setColor(new Color(0xFFF9E8));
        pen.fillOval(random.nextInt(300, 750), 110, 170, 170);
        for (int ridge = 1; ridge <= RIDGES; ridge++) {
            Path2D hills = new Path2D.Double();
            hills.moveTo(0, HEIGHT);
            int shift = random.nextInt(WIDTH);
            for (int x = 0; x <= WIDTH; x += 4) {
                double height = 50 * Math.sin((x + shift) / 170.0) + 16 * Math.sin(x / 61.0 + shift);
                hills.lineTo(x, 240 + 90 * ridge + height);
            }
            hills.lineTo(WIDTH, HEIGHT);
            pen.setColor(new Color(ridge * 255 / RIDGES << 24 | ground, true));
            pen.fill(hills);
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(picture, "png", png);
        return png.toByteArray();
    }

    /** Returns a PDF of one page. The texts must be ASCII, without brackets. */
    static String pdf(String title, String... lines) {
        String page = "0.96 0.92 0.84 rg 0 0 595 842 re f 0.66 0.33 0.17 rg 0 542 595 300 re f"
                + " BT 1 g /F 64 Tf 60 600 Td (" + title + ") Tj 0 g /F 22 Tf 36 TL 0 -100 Td ("
                + String.join(") ' (", lines) + ") ' ET";
        List<String> objects = List.of("<< /Type /Catalog /Pages 2 0 R >>",
                "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
                "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R"
                        + " /Resources << /Font << /F 5 0 R >> >> >>",
                "<< /Length " + page.length() + " >>\nstream\n" + page + "\nendstream",
                "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>");
        StringBuilder file = new StringBuilder("%PDF-1.4\n");
        StringBuilder offsets = new StringBuilder("xref\n0 6\n0000000000 65535 f \n");
        for (int i = 0; i < objects.size(); i++) {
            offsets.append(String.format(Locale.ROOT, "%010d", file.length())).append(" 00000 n \n");
            file.append(i + 1).append(" 0 obj\n").append(objects.get(i)).append("\nendobj\n");
        }
        return file.toString() + offsets + "trailer << /Size 6 /Root 1 0 R >>\nstartxref\n" + file.length()
                + "\n%%EOF\n";
    }
}
