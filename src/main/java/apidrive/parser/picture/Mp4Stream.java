package apidrive.parser.picture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.Set;

import apidrive.parser.UnreadableFile;
import org.apache.commons.io.input.BoundedInputStream;

/**
 * Makes an MP4 or QuickTime file readable from a pipe. Cameras write the index ({@code moov}) behind the data
 * ({@code mdat}), but a reader that cannot seek needs it first. See ISO/IEC 14496-12, sections 4.2 and 8.7.5.
 */
final class Mp4Stream {
    private static final int MAX_HEADER_BYTES = 64 << 20;  // the index of an hour takes about 4 MiB
    private static final long MAX_SHORT_OFFSET = 0xFFFF_FFFFL;

    /** A part of the file, with the offsets of its header, its body and its end. */
    private record Box(String type, long start, long body, long end) {
        static Box read(ChannelInput in, long start) throws IOException {
            in.seek(start);
            long size = in.readUnsignedInt();
            byte[] type = new byte[Integer.BYTES];
            in.readFully(type);
            long end = size == 0 ? in.length() : start + (size == 1 ? in.readLong() : size);
            if (end < in.getStreamPosition()) {
                throw UnreadableFile.damaged();
            }
            return new Box(new String(type, ISO_8859_1), start, in.getStreamPosition(), end);
        }
    }

    private Mp4Stream() {
    }

    /** Returns the bytes of an equivalent file whose index precedes its data. */
    static InputStream withIndexFirst(SeekableByteChannel file) throws IOException {
        ChannelInput in = new ChannelInput(file);
        Box first = find(in, Set.of("moov", "mdat"));
        if (first.type().equals("moov")) {
            return Channels.newInputStream(file.position(0));
        }
        Box moov = find(in, Set.of("moov"));
        byte[] head = read(file, 0, first.start());
        byte[] index = read(file, moov.start(), moov.end());
        shiftOffsets(in, moov, ByteBuffer.wrap(index), moov.start());
        InputStream data = BoundedInputStream.builder().setMaxCount(moov.start() - first.start())
                .setInputStream(Channels.newInputStream(file.position(first.start()))).get();
        return new SequenceInputStream(new ByteArrayInputStream(head),
                new SequenceInputStream(new ByteArrayInputStream(index), data));
    }

    private static Box find(ChannelInput in, Set<String> types) throws IOException {
        Box box = Box.read(in, 0);
        while (!types.contains(box.type())) {
            box = Box.read(in, box.end());
        }
        return box;
    }

    private static byte[] read(SeekableByteChannel file, long from, long to) throws IOException {
        if (to - from > MAX_HEADER_BYTES) {
            throw UnreadableFile.tooComplex();
        }
        return Channels.newInputStream(file.position(from)).readNBytes((int) (to - from));
    }

    /** Adds the size of the index to each offset of data in this box of the index. */
    private static void shiftOffsets(ChannelInput in, Box box, ByteBuffer index, long indexStart) throws IOException {
        int firstOffset = (int) (box.body() - indexStart) + 2 * Integer.BYTES;  // behind the version and the count
        long end = box.end() - indexStart;
        switch (box.type()) {
            case "moov", "trak", "mdia", "minf", "stbl" -> {
                for (long at = box.body(); at + 2 * Integer.BYTES <= box.end(); ) {
                    Box child = Box.read(in, at);
                    shiftOffsets(in, child, index, indexStart);
                    at = child.end();
                }
            }
            case "stco" -> {
                for (int at = firstOffset; at < end; at += Integer.BYTES) {
                    long shifted = Integer.toUnsignedLong(index.getInt(at)) + index.capacity();
                    index.putInt(at, (int) Math.min(shifted, MAX_SHORT_OFFSET));
                }
            }
            case "co64" -> {
                for (int at = firstOffset; at < end; at += Long.BYTES) {
                    index.putLong(at, index.getLong(at) + index.capacity());
                }
            }
            default -> { }
        }
    }
}
