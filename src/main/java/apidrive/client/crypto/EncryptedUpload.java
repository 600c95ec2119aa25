package apidrive.client.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

import apidrive.client.chunks.UploadSource;
import apidrive.common.wire.BulkInput;
import apidrive.common.wire.Digest;
import apidrive.common.wire.EncryptedForm;

/** The encrypted form of a local file. It is computed as it is read, from any position and always the same. */
public final class EncryptedUpload implements UploadSource {
    private final Path file;
    private final long plainSize;
    private final String plainSha256;
    private final byte[] salt;
    private final FileCipher cipher;

    EncryptedUpload(SpaceKey key, Path file, String plainSha256, byte[] salt) throws IOException {
        this.file = file;
        this.plainSize = Files.size(file);
        this.plainSha256 = plainSha256;
        this.salt = salt.clone();
        this.cipher = new FileCipher(key, salt);
    }

    /**
     * Prepares a file for the path {@code target} in a space. The salt derives from the bytes, the time and the target
     * of the file: an interrupted upload can resume, a changed file gets a new key, and equal files look different.
     */
    public static EncryptedUpload of(SpaceKey key, Path file, String target) throws IOException {
        String sha256 = Digest.ofFile(file).toString();
        return new EncryptedUpload(key, file, sha256, Sealer.derive(key.secret(), HexFormat.of().parseHex(sha256),
                "salt " + Files.getLastModifiedTime(file).toMillis() + " " + Digest.ofText(target)));
    }

    @Override
    public long size() {
        return FileCipher.storedSize(plainSize);
    }

    @Override
    public String state() {
        return HexFormat.of().formatHex(salt);
    }

    @Override
    public String name() {
        return "encrypted";
    }

    @Override
    public Optional<String> mediaType() {
        return Optional.of(EncryptedForm.MEDIA_TYPE);
    }

    /** Also checks that the file still has the digest in the header; otherwise no client could read the upload. */
    @Override
    public String sha256() throws IOException {
        MessageDigest plain = Digest.begin("SHA-256");
        MessageDigest stored = Digest.begin("SHA-256");
        stored.update(cipher.header(plainSha256));
        try (InputStream in = Files.newInputStream(file)) {
            for (long number = 0; number < FileCipher.segments(plainSize); number++) {
                byte[] segment = readSegment(in, number);
                plain.update(segment);
                stored.update(seal(number, segment));
            }
        }
        if (!HexFormat.of().formatHex(plain.digest()).equals(plainSha256)) {
            throw changed();
        }
        return HexFormat.of().formatHex(stored.digest());
    }

    @Override
    public InputStream open(long offset) throws IOException {
        long first = Math.max(0, offset - FileCipher.HEADER_BYTES) / FileCipher.SEALED_SEGMENT_BYTES;
        InputStream plain = Channels.newInputStream(FileChannel.open(file).position(first * FileCipher.SEGMENT_BYTES));
        InputStream stored = new Encrypting(plain, first);
        try {
            stored.skipNBytes(first == 0 ? offset : offset - FileCipher.offset(first));
            return stored;
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    private byte[] readSegment(InputStream in, long number) throws IOException {
        byte[] plain = new byte[(int) Math.min(FileCipher.SEGMENT_BYTES,
                plainSize - number * FileCipher.SEGMENT_BYTES)];
        if (in.readNBytes(plain, 0, plain.length) < plain.length) {
            throw changed();
        }
        return plain;
    }

    private byte[] seal(long number, byte[] plain) {
        return cipher.sealSegment(number, number == FileCipher.segments(plainSize) - 1, plain);
    }

    private static IOException changed() {
        return new IOException("the file changed while it was being read; run the same command again");
    }

    /** The stored bytes from a segment on. The header precedes segment 0. */
    private final class Encrypting extends BulkInput {
        private final InputStream plain;
        private ByteBuffer ready;
        private long next;

        Encrypting(InputStream plain, long first) {
            this.plain = plain;
            this.next = first;
            this.ready = ByteBuffer.wrap(first == 0 ? cipher.header(plainSha256) : new byte[0]);
        }

        @Override
        protected int readSome(byte[] into, int from, int length) throws IOException {
            if (!fill()) {
                return -1;
            }
            int count = Math.min(length, ready.remaining());
            ready.get(into, from, count);
            return count;
        }

        @Override
        public void close() throws IOException {
            plain.close();
        }

        private boolean fill() throws IOException {
            if (!ready.hasRemaining() && next < FileCipher.segments(plainSize)) {
                ready = ByteBuffer.wrap(seal(next, readSegment(plain, next)));
                next++;
            }
            return ready.hasRemaining();
        }
    }
}
