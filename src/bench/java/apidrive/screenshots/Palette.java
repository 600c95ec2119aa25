package apidrive.screenshots;

import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import javax.imageio.ImageIO;

/** Reduces a picture to 256 colours, which halves its file. It does not dither, so plain areas stay plain. */
final class Palette {
    private static final int SIZE = 256;

    private Palette() {
    }

    /** Chooses colours one by one: always that whose pixels the palette so far shows worst. */
    static void write(byte[] png, Path file) throws IOException {
        BufferedImage picture = ImageIO.read(new ByteArrayInputStream(png));
        int width = picture.getWidth();
        int height = picture.getHeight();
        int[] pixels = picture.getRGB(0, 0, width, height, null, 0, width);
        Map<Integer, Integer> counts = new HashMap<>();
        Arrays.stream(pixels).forEach(colour -> counts.merge(colour, 1, Integer::sum));
        int[] colours = counts.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
        int[] weights = Arrays.stream(colours).map(counts::get).toArray();
        int[] nearest = new int[colours.length];
        long[] errors = new long[colours.length];
        Arrays.fill(errors, Long.MAX_VALUE);
        int[] palette = new int[SIZE];
        int worst = 0;
        for (int entry = 0; entry < SIZE; entry++) {
            palette[entry] = colours[worst];
            for (int i = 0; i < colours.length; i++) {
                long error = distance(colours[i], palette[entry]) * weights[i];
                if (error < errors[i]) {
                    errors[i] = error;
                    nearest[i] = entry;
                }
            }
            for (int i = 0; i < colours.length; i++) {
                worst = errors[i] > errors[worst] ? i : worst;
            }
        }
        BufferedImage reduced = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_INDEXED,
                new IndexColorModel(Byte.SIZE, SIZE, palette, 0, false, -1, DataBuffer.TYPE_BYTE));
        reduced.getRaster().setPixels(0, 0, width, height,
                Arrays.stream(pixels).map(colour -> nearest[Arrays.binarySearch(colours, colour)]).toArray());
        ImageIO.write(reduced, "png", file.toFile());
    }

    private static long distance(int one, int other) {
        long sum = 0;
        for (int shift = 0; shift <= 16; shift += Byte.SIZE) {
            long difference = (one >> shift & 0xFF) - (other >> shift & 0xFF);
            sum += difference * difference;
        }
        return sum;
    }
}
