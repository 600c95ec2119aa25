package apidrive.directory.dump;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.sql.SQLException;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.CipherOutputStream;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import apidrive.common.wire.BulkInput;

/**
 * A file that only nodes of a closed network can read: 16 random bytes, the content encrypted with AES-256-CTR (NIST
 * SP 800-38A), and the HMAC-SHA256 of both (RFC 2104). Both keys are derived from the network's key.
 */
public final class EncryptedFile {
    private static final String HMAC = "HmacSHA256";
    private static final String CIPHER = "AES/CTR/NoPadding";
    private static final int IV_BYTES = 16;
    private static final int MAC_BYTES = 32;
    private static final int BUFFER = 65_536;

    /** Writes the content. */
    @FunctionalInterface
    interface Writer {
        void write(OutputStream out) throws IOException, SQLException;
    }

    private EncryptedFile() {
    }

    static void write(Path file, byte[] networkKey, Writer content) throws IOException, SQLException {
        byte[] iv = new byte[IV_BYTES];
        new SecureRandom().nextBytes(iv);
        Mac mac = mac(key(networkKey, "authentication"));
        try (OutputStream out = Files.newOutputStream(file)) {
            OutputStream authenticated = new FilterOutputStream(out) {
                @Override
                public void write(int one) throws IOException {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    mac.update(bytes, from, length);
                    out.write(bytes, from, length);
                }

                @Override
                public void close() throws IOException {
                    flush();  // the HMAC follows
                }
            };
            authenticated.write(iv);
            try (OutputStream encrypted = new CipherOutputStream(authenticated,
                    cipher(Cipher.ENCRYPT_MODE, networkKey, iv))) {
                content.write(encrypted);
            }
            out.write(mac.doFinal());
        }
    }

    /** Opens the content. Throws IOException unless a node with this key wrote the file. */
    public static InputStream read(Path file, byte[] networkKey) throws IOException {
        long content = Files.size(file) - IV_BYTES - MAC_BYTES;
        Mac mac = mac(key(networkKey, "authentication"));
        try (InputStream in = Files.newInputStream(file)) {
            for (long left = content + IV_BYTES; left > 0;) {
                byte[] bytes = in.readNBytes((int) Math.min(BUFFER, left));
                mac.update(bytes);
                left -= bytes.length;
            }
            if (content < 0 || !MessageDigest.isEqual(mac.doFinal(), in.readAllBytes())) {
                throw new IOException("no node with this network key wrote the file");
            }
        }
        InputStream in = Files.newInputStream(file);
        byte[] iv = in.readNBytes(IV_BYTES);
        return new CipherInputStream(new Limited(in, content), cipher(Cipher.DECRYPT_MODE, networkKey, iv));
    }

    private static byte[] key(byte[] networkKey, String purpose) {
        return mac(networkKey).doFinal(("apidrive directory dump " + purpose).getBytes(StandardCharsets.US_ASCII));
    }

    private static Mac mac(byte[] key) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java lacks " + HMAC, e);
        }
    }

    private static Cipher cipher(int mode, byte[] networkKey, byte[] iv) {
        try {
            Cipher cipher = Cipher.getInstance(CIPHER);
            cipher.init(mode, new SecretKeySpec(key(networkKey, "encryption"), "AES"), new IvParameterSpec(iv));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java lacks " + CIPHER, e);
        }
    }

    /** The first {@code left} bytes of a stream. */
    private static final class Limited extends BulkInput {
        private final InputStream in;
        private long left;

        private Limited(InputStream in, long left) {
            this.in = in;
            this.left = left;
        }

        @Override
        protected int readSome(byte[] into, int offset, int length) throws IOException {
            int read = left == 0 ? -1 : in.read(into, offset, (int) Math.min(length, left));
            left -= Math.max(0, read);
            return read;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
