package apidrive.parser.picture;

import java.awt.image.DataBuffer;
import java.awt.image.Raster;
import java.awt.image.WritableRaster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import apidrive.parser.UnreadableFile;
import apidrive.parser.picture.JpegTables.Halves;
import apidrive.parser.picture.JpegTables.HuffmanTable;

/**
 * The average of each block of 8 by 8 pixels in a progressive JPEG. These "DC coefficients" have scans of their own
 * (ITU-T T.81, G.1.2.1). A malformed file can also cause unchecked exceptions.
 */
final class BlockAverages {
    static final int BLOCK_SIDE = 8;
    private static final int MAX_COMPONENTS = 4;
    private static final int MIDDLE_SAMPLE = 128;
    private static final int MAX_SAMPLE = 255;

    /** A colour channel, which has {@code across} by {@code down} blocks in each coding unit. */
    private record Component(int across, int down, int quantizationTable) {
    }

    /** One component in one scan. Its first scan has differences between blocks; each later one adds a lower bit. */
    private static final class ComponentScan {
        private final Component component;
        private final short[][] blocks;
        private final HuffmanTable table;
        private int previous;

        ComponentScan(Component component, short[][] blocks, HuffmanTable table) {
            this.component = component;
            this.blocks = blocks;
            this.table = table;
        }

        void readBlock(int x, int y, Halves bitRange, JpegInput in) throws IOException {
            previous = bitRange.high() == 0 ? previous + in.readSigned(table.readSymbol(in)) : in.readBit();
            blocks[y][x] |= (short) (previous << bitRange.low());
        }
    }

    private final JpegTables tables;
    private final PictureSize size;
    private final Map<Byte, Component> components = new LinkedHashMap<>();
    private final Map<Byte, short[][]> blocks = new HashMap<>();
    private final int maxAcross;
    private final int maxDown;

    /** Reads the frame header (B.2.2). */
    BlockAverages(ByteBuffer frame, JpegTables tables) throws UnreadableFile {
        int bitsPerSample = frame.get();
        int height = frame.getChar();
        this.size = PictureSize.of(frame.getChar(), height);
        this.tables = tables;
        for (int left = frame.get(); left > 0; left--) {
            byte id = frame.get();
            Halves sampling = Halves.read(frame);
            components.put(id, new Component(sampling.high(), sampling.low(), frame.get()));
        }
        if (bitsPerSample != Byte.SIZE || components.size() > MAX_COMPONENTS) {
            throw UnreadableFile.damaged();
        }
        this.maxAcross = components.values().stream().mapToInt(Component::across).max().orElseThrow();
        this.maxDown = components.values().stream().mapToInt(Component::down).max().orElseThrow();
        components.forEach((id, component) ->
                blocks.put(id, new short[rows(1) * component.down()][columns(1) * component.across()]));
    }

    PictureSize size() {
        return size;
    }

    /** Reads the scan with this header (B.2.3), if it has averages. */
    void readScan(ByteBuffer header, JpegInput in) throws IOException {
        List<ComponentScan> scans = new ArrayList<>();
        for (int left = header.get(); left > 0; left--) {
            byte id = header.get();
            HuffmanTable table = tables.huffmanTable(Halves.read(header).high());
            scans.add(new ComponentScan(components.get(id), blocks.get(id), table));
        }
        int firstAndLastCoefficient = header.getChar();
        if (firstAndLastCoefficient == 0) {
            readUnits(scans, Halves.read(header), in);
        }
    }

    /** Returns one pixel for each block, in the colour space of the file. */
    Raster toRaster() {
        WritableRaster raster = Raster.createInterleavedRaster(DataBuffer.TYPE_BYTE, columns(maxAcross), rows(maxDown),
                components.size(), null);
        int band = 0;
        for (byte id : components.keySet()) {
            Component component = components.get(id);
            float factor = (float) tables.quantizer(component.quantizationTable()) / BLOCK_SIDE;
            for (int y = 0; y < raster.getHeight(); y++) {
                short[] row = blocks.get(id)[y * component.down() / maxDown];
                for (int x = 0; x < raster.getWidth(); x++) {
                    int sample = MIDDLE_SAMPLE + Math.round(factor * row[x * component.across() / maxAcross]);
                    raster.setSample(x, y, band, Math.max(0, Math.min(sample, MAX_SAMPLE)));
                }
            }
            band++;
        }
        return raster;
    }

    /** In a scan of only one component, each coding unit is one block (A.2.2). */
    private void readUnits(List<ComponentScan> scans, Halves bitRange, JpegInput in) throws IOException {
        boolean isInterleaved = scans.size() > 1;
        int columns = columns(isInterleaved ? 1 : scans.get(0).component.across());
        int rows = rows(isInterleaved ? 1 : scans.get(0).component.down());
        for (int unit = 0; unit < rows * columns; unit++) {
            if (tables.restartsAt(unit)) {
                in.nextMarkerOrRestart();
                scans.forEach(scan -> scan.previous = 0);
            }
            for (ComponentScan scan : scans) {
                int across = isInterleaved ? scan.component.across() : 1;
                int down = isInterleaved ? scan.component.down() : 1;
                for (int block = 0; block < across * down; block++) {
                    scan.readBlock(unit % columns * across + block % across, unit / columns * down + block / across,
                            bitRange, in);
                }
            }
        }
    }

    private int columns(int across) {
        return (size.width() * across - 1) / (BLOCK_SIDE * maxAcross) + 1;
    }

    private int rows(int down) {
        return (size.height() * down - 1) / (BLOCK_SIDE * maxDown) + 1;
    }
}
