package apidrive.parser.picture;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/** Takes a picture from the beginning of a video with {@code ffmpeg}. */
final class VideoFrame {
    /** Without the two lists, a playlist that poses as a video could make ffmpeg read local files and URLs. */
    private static final String INPUT = "-nostdin -loglevel quiet -filter_threads 1 -threads 1 -max_pixels 40000000 "
            + "-protocol_whitelist pipe -format_whitelist mov,matroska,avi,ogg,mpeg,mpegvideo -i pipe:0";
    /** Makes pixels square, and chooses the most typical of the first frames, since the very first is often black. */
    private static final String FILTERS =
            "scale=w='max(1,min(iw*sar,SIDE*min(1,dar)))':h='max(1,ow/dar)',format=rgb24,thumbnail=12";
    private static final String OUTPUT = "-map 0:v:0 -frames:v 1 -threads 1 -codec:v bmp -f image2pipe pipe:1";

    private VideoFrame() {
    }

    /** Returns an upright picture whose width and height are at most {@code side}. */
    static BufferedImage read(InputStream video, int side, ConverterProgram ffmpeg) throws IOException {
        String arguments = String.join(" ", INPUT, "-vf", FILTERS.replace("SIDE", Integer.toString(side)), OUTPUT);
        return Bitmaps.read(new SeekableInMemoryByteChannel(ffmpeg.run(List.of(arguments.split(" ")), video)), side);
    }
}
