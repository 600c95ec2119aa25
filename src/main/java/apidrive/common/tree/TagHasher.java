package apidrive.common.tree;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

import apidrive.common.wire.Digest;

/** Computes the {@linkplain StoredObject#tag tag} of the bytes that are written to it, to verify a file's copy. */
public final class TagHasher extends OutputStream {
    private final List<Long> partSizes;
    private final MessageDigest part = Digest.begin("SHA-256");
    private final MessageDigest composite = Digest.begin("SHA-256");
    private int finishedParts;
    private long bytesInPart;

    /** {@code partSizes} is empty unless the file was uploaded in parts. Surplus bytes count to the last part. */
    public TagHasher(List<Long> partSizes) {
        this.partSizes = partSizes;
    }

    /** Returns the tag that a local file has if it is uploaded in such parts. */
    public static String tag(Path file, List<Long> partSizes) throws IOException {
        TagHasher hasher = new TagHasher(partSizes);
        try (InputStream in = Files.newInputStream(file)) {
            in.transferTo(hasher);
        }
        return hasher.tag();
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        int done = 0;
        while (finishedParts < partSizes.size() - 1 && length - done > partSizes.get(finishedParts) - bytesInPart) {
            int rest = (int) (partSizes.get(finishedParts) - bytesInPart);
            part.update(bytes, offset + done, rest);
            done += rest;
            finishPart();
        }
        part.update(bytes, offset + done, length - done);
        bytesInPart += length - done;
    }

    /** Returns the tag of all bytes. May be called once. */
    public String tag() {
        if (partSizes.isEmpty()) {
            return HexFormat.of().formatHex(part.digest());
        }
        while (finishedParts < partSizes.size()) {
            finishPart();
        }
        return ObjectDigests.ofParts(composite.digest(), finishedParts).composite().orElseThrow();
    }

    private void finishPart() {
        composite.update(part.digest());
        finishedParts++;
        bytesInPart = 0;
    }
}
