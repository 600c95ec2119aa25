package apidrive.directory.dumps;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.function.LongConsumer;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.CipherOutputStream;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import apidrive.common.wire.BulkInput;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Secret;

/**
 * A file that only the master key opens. It begins with a line that names its format, and a random key of its own,
 * encrypted with the master key. Then follow 16 random bytes, the content encrypted with AES-256-CTR (NIST SP
 * 800-38A), and the HMAC-SHA256 of these two (RFC 2104). Both keys are derived from the file's key.
 */
final class EncryptedFile {
    private static final byte[] FORMAT = "apidrive dump 1\n".getBytes(US_ASCII);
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

    static void write(Path file, MasterKey masterKey, Writer content) throws IOException, SQLException {
        String fileKey = Secret.random();
        byte[] iv = new byte[IV_BYTES];
        new SecureRandom().nextBytes(iv);
        Mac mac = mac(key(fileKey, "authentication"));
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new SpaceLeavingOutput(file)))) {
            out.write(FORMAT);
            out.writeUTF(masterKey.encrypt(fileKey));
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
                    cipher(Cipher.ENCRYPT_MODE, fileKey, iv))) {
                content.write(encrypted);
            }
            out.write(mac.doFinal());
        }
    }

    /**
     * Opens the content. Throws IOException if the file is damaged or was written with another master key.
     * {@code progress} gets the number of bytes of each read from the result.
     */
    static InputStream read(Path file, MasterKey masterKey, LongConsumer progress) throws IOException {
        String fileKey;
        long header;
        long content;
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            if (!Arrays.equals(in.readNBytes(FORMAT.length), FORMAT)) {
                throw new IOException("the dump is damaged, or its format is newer than this build");
            }
            String encryptedKey = in.readUTF();
            fileKey = masterKey.decrypt(encryptedKey)
                    .orElseThrow(() -> new IOException("the dump was written with another master key"));
            header = (long) FORMAT.length + Short.BYTES + encryptedKey.length();
            content = Files.size(file) - header - IV_BYTES - MAC_BYTES;
            Mac mac = mac(key(fileKey, "authentication"));
            for (long left = content + IV_BYTES; left > 0;) {
                byte[] bytes = in.readNBytes((int) Math.min(BUFFER, left));
                mac.update(bytes);
                left -= bytes.length;
            }
            if (content < 0 || !MessageDigest.isEqual(mac.doFinal(), in.readAllBytes())) {
                throw new IOException("the dump is damaged");
            }
        }
        InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER);
        in.skipNBytes(header);
        byte[] iv = in.readNBytes(IV_BYTES);
        return new CipherInputStream(new Limited(in, content, progress), cipher(Cipher.DECRYPT_MODE, fileKey, iv));
    }

    private static byte[] key(String fileKey, String purpose) {
        return mac(fileKey.getBytes(US_ASCII)).doFinal(purpose.getBytes(US_ASCII));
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

    private static Cipher cipher(int mode, String fileKey, byte[] iv) {
        try {
            Cipher cipher = Cipher.getInstance(CIPHER);
            cipher.init(mode, new SecretKeySpec(key(fileKey, "encryption"), "AES"), new IvParameterSpec(iv));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java lacks " + CIPHER, e);
        }
    }

    /** The first {@code left} bytes of a stream. */
    private static final class Limited extends BulkInput {
        private final InputStream in;
        private final LongConsumer progress;
        private long left;

        private Limited(InputStream in, long left, LongConsumer progress) {
            this.in = in;
            this.progress = progress;
            this.left = left;
        }

        @Override
        protected int readSome(byte[] into, int offset, int length) throws IOException {
            int read = left == 0 ? -1 : in.read(into, offset, (int) Math.min(length, left));
            left -= Math.max(0, read);
            progress.accept(Math.max(0, read));
            return read;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
