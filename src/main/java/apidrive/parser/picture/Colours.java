package apidrive.parser.picture;

import java.awt.AlphaComposite;
import java.awt.Graphics2D;
import java.awt.Transparency;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.ComponentColorModel;
import java.awt.image.WritableRaster;

/** Converts decoded pictures to sRGB. */
final class Colours {
    private static final int[] GREY_AND_ALPHA_AS_RGBA = {0, 0, 0, 1};

    private Colours() {
    }

    /** Returns a copy with one integer for each pixel, in which scaling is fast and smooth. */
    static BufferedImage toArgb(BufferedImage picture) {
        ColorModel model = picture.getColorModel();
        boolean isGreyWithAlpha = model.getColorSpace().getType() == ColorSpace.TYPE_GRAY && model.hasAlpha();
        BufferedImage copy = new BufferedImage(picture.getWidth(), picture.getHeight(), BufferedImage.TYPE_INT_ARGB);
        Graphics2D graphics = copy.createGraphics();
        graphics.setComposite(AlphaComposite.Src);
        graphics.drawImage(isGreyWithAlpha ? greyAsRgb(picture) : picture, 0, 0, null);
        graphics.dispose();
        return copy;
    }

    /** Java takes grey with transparency as linear, and would make it far too light. */
    private static BufferedImage greyAsRgb(BufferedImage picture) {
        ColorModel rgba = new ComponentColorModel(ColorSpace.getInstance(ColorSpace.CS_sRGB), true, false,
                Transparency.TRANSLUCENT, picture.getColorModel().getTransferType());
        WritableRaster raster = rgba.createCompatibleWritableRaster(picture.getWidth(), picture.getHeight());
        int[] row = new int[picture.getWidth()];
        for (int y = 0; y < picture.getHeight(); y++) {
            for (int band = 0; band < raster.getNumBands(); band++) {
                picture.getRaster().getSamples(0, y, row.length, 1, GREY_AND_ALPHA_AS_RGBA[band], row);
                raster.setSamples(0, y, row.length, 1, band, row);
            }
        }
        return new BufferedImage(rgba, raster, false, null);
    }
}
