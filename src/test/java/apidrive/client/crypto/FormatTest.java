package apidrive.client.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The format of encrypted spaces. {@code EncryptedPagesIT} tests the browser's code with the same vectors. */
class FormatTest {
    private static final int SEALED = FileCipher.SEALED_SEGMENT_BYTES;
    private static final int HEADER = FileCipher.HEADER_BYTES;
    private static Document vectors;
    private static SpaceKey key;
    private static byte[] salt;

    @TempDir
    private Path folder;

    @BeforeAll
    static void readVectors() throws IOException {
        vectors = Format.JSON.readDocument(Files.readAllBytes(Path.of("src/test/resources/encryption-vectors.json")));
        key = new SpaceKey(hex(vectors, "SpaceKey"));
        salt = hex(vectors, "Salt");
    }

    @Test
    void names_match_the_vectors() {
        assertThat(key.id()).isEqualTo(text(vectors, "KeyId"));
        assertThat(vectors.documents("Paths")).isNotEmpty().allSatisfy(path -> {
            assertThat(key.encryptPath(text(path, "Plain"))).isEqualTo(text(path, "Stored"));
            assertThat(key.decryptPath(text(path, "Stored"))).contains(text(path, "Plain"));
        });
        List<?> invalid = vectors.get("InvalidNames", List.class).orElseThrow();
        assertThat(invalid).isNotEmpty().allMatch(name -> key.decryptPath((String) name).isEmpty());
    }

    @Test
    void the_longest_name_fits_into_the_directory() {
        assertThat(key.encryptPath("a".repeat(720))).hasSizeLessThanOrEqualTo(1_024);
        assertThatThrownBy(() -> key.encryptPath("a".repeat(721))).hasMessageContaining("at most 720 bytes");
    }

    @Test
    void files_match_the_vectors() {
        assertThat(vectors.documents("Files")).isNotEmpty().allSatisfy(vector -> {
            byte[] plain = plain((int) vector.number("Size").orElseThrow());
            EncryptedUpload upload = upload(plain);
            byte[] stored = read(upload, 0);

            assertThat(upload.size()).isEqualTo(stored.length).isEqualTo(vector.number("StoredSize").orElseThrow());
            assertThat(upload.sha256()).isEqualTo(Digest.of(stored).toString())
                    .isEqualTo(text(vector, "StoredSha256"));
            assertThat(decrypt(stored, 0)).isEqualTo(plain);
        });
    }

    @Test
    void envelopes_match_the_vectors() {
        AccountKey sender = pair("Sender");
        AccountKey recipient = pair("Recipient");
        UnlockSecret typed = UnlockSecret.ofRecoveryKey(text(vectors, "RecoveryKey").toLowerCase().replace('-', ' '))
                .orElseThrow();

        assertThat(sender.wrap(UnlockSecret.ofPassword(text(vectors, "Password")), salt))
                .isEqualTo(hex(vectors, "ByPassword"));
        assertThat(sender.wrap(typed, salt)).isEqualTo(hex(vectors, "ByRecoveryKey"));
        assertThat(sender.wrap(key, "team", recipient.publicKey(), salt)).isEqualTo(hex(vectors, "Envelope"));
        assertThat(recipient.unwrap("team", hex(vectors, "Envelope")).map(SpaceKey::id)).contains(key.id());
        assertThat(AccountKey.fingerprint(sender.publicKey()))
                .isEqualTo(text(vectors.get("Sender", Document.class).orElseThrow(), "Fingerprint"));
    }

    @Test
    void an_envelope_opens_only_unchanged_and_for_its_space_and_recipient() {
        byte[] envelope = hex(vectors, "Envelope");
        AccountKey recipient = pair("Recipient");
        UnlockSecret recovery = UnlockSecret.ofRecoveryKey(text(vectors, "RecoveryKey")).orElseThrow();

        assertThat(recipient.unwrap("other", envelope)).isEmpty();
        assertThat(AccountKey.generate().unwrap("team", envelope)).isEmpty();
        for (int position : List.of(0, 1, 33, 60, 100, envelope.length - 1)) {
            assertThat(recipient.unwrap("team", flipped(envelope, position))).isEmpty();
            assertThat(recipient.unwrap("team", Arrays.copyOf(envelope, position))).isEmpty();
        }
        assertThat(AccountKey.open(pair("Sender").publicKey(), hex(vectors, "ByRecoveryKey"), recovery)).isPresent();
        assertThat(AccountKey.open(recipient.publicKey(), hex(vectors, "ByRecoveryKey"), recovery)).isEmpty();
    }

    @Test
    void encrypts_and_decrypts_from_any_position() throws Exception {
        byte[] plain = plain(131_072);
        EncryptedUpload upload = upload(plain);
        byte[] stored = read(upload, 0);

        for (int offset : List.of(1, HEADER, HEADER + SEALED - 1, HEADER + SEALED, stored.length)) {
            assertThat(read(upload, offset)).isEqualTo(Arrays.copyOfRange(stored, offset, stored.length));
        }
        for (int position : List.of(1, 65_535, 65_536, plain.length)) {
            assertThat(decrypt(stored, position)).isEqualTo(Arrays.copyOfRange(plain, position, plain.length));
        }
    }

    @Test
    void detects_changed_missing_added_and_reordered_segments() throws IOException {
        byte[] stored = read(upload(plain(140_000)), 0);
        byte[] header = Arrays.copyOf(stored, HEADER);
        byte[] first = Arrays.copyOfRange(stored, HEADER, HEADER + SEALED);
        byte[] second = Arrays.copyOfRange(stored, HEADER + SEALED, HEADER + 2 * SEALED);
        byte[] last = Arrays.copyOfRange(stored, HEADER + 2 * SEALED, stored.length);

        for (byte[] changed : List.of(new byte[0], header, Bytes.join(header, first), Bytes.join(header, first, last),
                Bytes.join(header, second, first, last), Bytes.join(stored, new byte[1]), flipped(stored, 10),
                flipped(stored, HEADER + 100), Arrays.copyOf(stored, stored.length - 1))) {
            assertThatIOException().isThrownBy(() -> decrypt(changed, 0)).withMessageContaining("cannot be decrypted");
        }
    }

    @Test
    void a_file_that_changes_during_its_upload_gets_other_nonces() throws IOException {
        EncryptedUpload upload = upload(plain(100));
        byte[] before = read(upload, HEADER);

        Files.write(folder.resolve("file"), flipped(plain(100), 99));

        assertThat(Arrays.copyOf(read(upload, HEADER), 12)).isNotEqualTo(Arrays.copyOf(before, 12));
        assertThatIOException().isThrownBy(upload::sha256).withMessageContaining("the file changed");
    }

    @Test
    void only_the_same_file_for_the_same_path_gets_the_same_salt() throws IOException {
        Path file = Files.write(folder.resolve("file"), plain(100));
        FileTime time = Files.getLastModifiedTime(file);
        String state = EncryptedUpload.of(key, file, "a").state();
        assertThat(state).isEqualTo(EncryptedUpload.of(key, file, "a").state())
                .isNotEqualTo(EncryptedUpload.of(key, file, "b").state());

        Files.setLastModifiedTime(Files.write(file, flipped(plain(100), 0)), time);

        assertThat(EncryptedUpload.of(key, file, "a").state()).isNotEqualTo(state);
    }

    private EncryptedUpload upload(byte[] plain) throws IOException {
        Path file = Files.write(folder.resolve("file"), plain);
        return new EncryptedUpload(key, file, Digest.ofFile(file).toString(), salt);
    }

    private static byte[] read(EncryptedUpload upload, long offset) throws IOException {
        try (InputStream in = upload.open(offset)) {
            return in.readAllBytes();
        }
    }

    private static byte[] decrypt(byte[] stored, long position) throws IOException, InterruptedException {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        EncryptedDownload.Ranges ranges = (from, to, sink) ->
                sink.write(ByteBuffer.wrap(stored, (int) from, (int) (to - from)));
        new EncryptedDownload(key, stored.length, ranges).read(ranges, position, Channels.newChannel(plain)::write);
        return plain.toByteArray();
    }

    private static byte[] plain(int size) {
        byte[] bytes = new byte[size];
        for (int i = 0; i < size; i++) {
            bytes[i] = (byte) (i % 251);
        }
        return bytes;
    }

    private static byte[] flipped(byte[] bytes, int position) {
        byte[] copy = bytes.clone();
        copy[position] ^= 1;
        return copy;
    }

    private static AccountKey pair(String name) {
        Document pair = vectors.get(name, Document.class).orElseThrow();
        return new AccountKey(hex(pair, "PrivateKey"), hex(pair, "PublicKey"));
    }

    private static String text(Document document, String name) {
        return document.text(name).orElseThrow();
    }

    private static byte[] hex(Document document, String name) {
        return HexFormat.of().parseHex(text(document, name));
    }
}
