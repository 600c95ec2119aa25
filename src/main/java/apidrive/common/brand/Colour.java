package apidrive.common.brand;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.HexFormat;
import java.util.stream.DoubleStream;

/** An sRGB colour, and its shades that are readable on the pages. Luminance and contrast are those of WCAG 2. */
public record Colour(int rgb) {
    /** The luminance at which black and white text have the same contrast. */
    private static final double MIDDLE = 0.179;

    /** Reads {@code #rrggbb}. Throws MALFORMED. */
    public static Colour parse(String text) {
        if (!text.matches("#\\p{XDigit}{6}")) {
            throw MALFORMED.because("a colour looks like #0d5f5a");
        }
        return new Colour(HexFormat.fromHexDigits(text.substring(1)));
    }

    /** Returns the shade for a light page. The lower limit keeps grey text readable on tints of the shade. */
    public Colour onLight() {
        return withLuminance(Math.clamp(luminance(), 0.05, 0.1));
    }

    /** Returns the shade for a dark page. The upper limit keeps grey text readable on tints of the shade. */
    public Colour onDark() {
        return withLuminance(Math.clamp(luminance(), 0.42, 0.8));
    }

    /** Returns black or white, whichever is easier to read on this colour. */
    public Colour text() {
        return new Colour(luminance() > MIDDLE ? 0x000000 : 0xffffff);
    }

    @Override
    public String toString() {
        return "#%06x".formatted(rgb);
    }

    /** Scales the channels, which keeps the saturation. Adds white only if a channel is at its maximum. */
    private Colour withLuminance(double wanted) {
        double factor = rgb == 0 ? 1 : Math.min(wanted / luminance(), 1 / channels().max().orElseThrow());
        double scaled = luminance() * factor;
        double white = (wanted - scaled) / (1 - scaled);
        return new Colour(channels().map(channel -> channel * factor * (1 - white) + white).mapToInt(Colour::encode)
                .reduce(0, (high, low) -> high << 8 | low));
    }

    private double luminance() {
        return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
    }

    private DoubleStream channels() {
        return DoubleStream.of(linear(rgb >> 16), linear(rgb >> 8), linear(rgb));
    }

    /** Converts the lowest byte to linear light, from 0 to 1. */
    private static double linear(int bits) {
        double value = (bits & 0xff) / 255.0;
        return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
    }

    private static int encode(double linear) {
        return (int) Math.round(255 * (linear <= 0.0031308 ? linear * 12.92
                : 1.055 * Math.pow(linear, 1 / 2.4) - 0.055));
    }
}
