package apidrive.parser.picture;

import apidrive.parser.UnreadableFile;

/** The width and height of a picture in pixels. */
record PictureSize(int width, int height) {
    private static final long MAX_PIXELS = 210_000_000;  // a camera "of 200 megapixels" has up to 16,384 by 12,288

    /** Returns the size that a file declares, unless it is too large. */
    static PictureSize of(int width, int height) throws UnreadableFile {
        PictureSize size = new PictureSize(width, height);
        if (size.pixels() > MAX_PIXELS) {
            throw new UnreadableFile("This picture has more than 200 megapixels");
        }
        return size;
    }

    long pixels() {
        return (long) width * height;
    }

    int longerSide() {
        return Math.max(width, height);
    }
}
