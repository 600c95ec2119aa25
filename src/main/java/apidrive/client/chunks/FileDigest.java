package apidrive.client.chunks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

import apidrive.common.wire.Digest;

/** Computes a SHA-256 in lower-case hex, without holding all bytes in memory. */
public final class FileDigest {
    private static final int BUFFER_BYTES = 1 << 16;

    private FileDigest() {
    }

    public static String of(Path file) throws IOException {
        MessageDigest sha256 = begin();
        try (InputStream in = Files.newInputStream(file)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                sha256.update(buffer, 0, read);
            }
        }
        return finish(sha256);
    }

    public static String ofText(String text) {
        return HexFormat.of().formatHex(begin().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    public static MessageDigest begin() {
        return Digest.begin("SHA-256");
    }

    public static String finish(MessageDigest sha256) {
        return HexFormat.of().formatHex(sha256.digest());
    }
}
