package apidrive.parser.picture;

import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;

import apidrive.parser.UnreadableFile;
import com.github.weisj.jsvg.SVGDocument;
import com.github.weisj.jsvg.parser.DocumentLimits;
import com.github.weisj.jsvg.parser.LoaderContext;
import com.github.weisj.jsvg.parser.SVGLoader;
import com.github.weisj.jsvg.parser.resources.ResourcePolicy;
import com.github.weisj.jsvg.view.FloatSize;

/** Renders an SVG. It runs no script, expands no entity, and loads only pictures that the file contains. */
final class Drawing {
    private static final int MAX_DEPTH = 100;
    private static final int MAX_SHAPES = 100_000;  // each use of a shape counts
    private static final LoaderContext CONTEXT = LoaderContext.builder()
            .externalResourcePolicy(ResourcePolicy.DENY_EXTERNAL)
            .documentLimits(new DocumentLimits(MAX_DEPTH, DocumentLimits.DEFAULT_MAX_USE_NESTING_DEPTH, MAX_SHAPES))
            .build();

    private Drawing() {
    }

    /** Returns the drawing with this longer side, whatever size it declares. */
    static BufferedImage render(SeekableByteChannel file, int side) throws IOException {
        SVGDocument document = new SVGLoader().load(Channels.newInputStream(file), null, CONTEXT);
        if (document == null) {
            throw UnreadableFile.damaged();
        }
        FloatSize size = document.size();
        float scale = side / Math.max(size.width, size.height);
        BufferedImage picture = new BufferedImage(Math.clamp(Math.round(size.width * scale), 1, side),
                Math.clamp(Math.round(size.height * scale), 1, side), BufferedImage.TYPE_INT_ARGB);
        Graphics2D graphics = picture.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.scale(scale, scale);
        document.render(null, graphics);
        return picture;
    }
}
