package apidrive.legacy.dtfc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import javax.imageio.ImageIO;
import javax.sound.sampled.AudioFileFormat;
import javax.sound.sampled.AudioFormat;
import javax.sound.sampled.AudioInputStream;
import javax.sound.sampled.AudioSystem;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Reads the metadata of files, including malicious ones. */
class MediaMetadataIT {
    @Shared
    private static TestNode node;
    private static TestClient web;

    @BeforeAll
    static void start() {
        web = TestClient.of(node);
    }

    @Test
    void reads_the_size_of_a_picture() throws Exception {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(123, 45, BufferedImage.TYPE_INT_RGB), "png", png);
        Reply answer = probe(put("/A%20Picture.png", png.toByteArray()));

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).isEqualTo("application/json");
        assertThat(answer.text()).startsWith("{\"sha512\":\"" + Sha512.of(png.toByteArray())
                + "\",\"filename\":\"a-picture.png\",\"length\":"
                + png.size() + ",\"content_type\":\"image/png\",\"metadata\":{");
        assertThat(metadata(answer).text("tiff:ImageWidth")).contains("123");
        assertThat(metadata(answer).text("tiff:ImageLength")).contains("45");
        assertThat(metadata(answer).text("Content-Type")).contains("image/png");
    }

    @Test
    void reads_the_camera_model_of_a_jpeg() throws Exception {
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(16, 8, BufferedImage.TYPE_INT_RGB), "jpg", jpeg);
        Reply answer = probe(put("/a.jpg", withExif(jpeg.toByteArray(), "Model T")));
        assertThat(metadata(answer).text("tiff:Model")).contains("Model T");
    }

    @Test
    void reads_the_sample_rate_and_channels_of_audio() throws Exception {
        ByteArrayOutputStream wav = new ByteArrayOutputStream();
        AudioSystem.write(new AudioInputStream(new ByteArrayInputStream(new byte[44_100 * 4]),
                new AudioFormat(44_100, 16, 2, true, false),
                44_100), AudioFileFormat.Type.WAVE, wav);
        Document metadata = metadata(probe(put("/a.wav", wav.toByteArray())));
        assertThat(metadata.text("xmpDM:audioSampleRate")).contains("44100");
        assertThat(metadata.text("audio:channels")).contains("2");
    }

    @Test
    void reads_the_title_of_a_song() throws Exception {
        byte[] title = "A song in one take".getBytes(ISO_8859_1);
        ByteArrayOutputStream mp3 = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(mp3);
        out.writeBytes("ID3");
        out.write(new byte[] {3, 0, 0, 0, 0, 0, (byte) (10 + 1 + title.length)});
        out.writeBytes("TIT2");
        out.writeInt(1 + title.length);
        out.write(new byte[] {0, 0, 0});
        out.write(title);
        out.write(new byte[200]);
        assertThat(metadata(probe(put("/a.mp3", mp3.toByteArray()))).text("dc:title")).contains("A song in one take");
    }

    @Test
    void reads_the_duration_at_the_end_of_a_long_video() throws Exception {
        byte[] head = box("ftyp", "isom\0\0\0\0isommp42".getBytes(ISO_8859_1));
        int data = 40 << 20;
        byte[] mdat = ByteBuffer.allocate(8).putInt(8 + data).put("mdat".getBytes(ISO_8859_1)).array();
        ByteBuffer movie = ByteBuffer.allocate(100).putInt(0).putInt(0).putInt(0).putInt(1_000).putInt(90_500)
                .putInt(0x10000);
        byte[] index = box("moov", box("mvhd", movie.array()));
        InputStream film = new SequenceInputStream(
                Collections.enumeration(List.of(new ByteArrayInputStream(head), new ByteArrayInputStream(mdat),
                new ZeroStream(data), new ByteArrayInputStream(index))));
        Reply answer = web.stream("PUT", "/film.mp4", film);
        assertThat(answer.status()).isEqualTo(200);
        Reply probe = probe(answer.document().text("sha512").orElseThrow());
        assertThat(metadata(probe).text("xmpDM:duration")).contains("90.5");
    }

    @Test
    void reports_the_type_of_other_files() throws Exception {
        Reply answer = probe(put("/a.txt", "a text".getBytes(UTF_8)));
        assertThat(metadata(answer).text("Content-Type").orElseThrow()).startsWith("text/plain");
    }

    @Test
    void a_decompression_bomb_harms_only_the_probe_process() throws Exception {
        String hash = put("/bomb.png", bomb());
        Reply answer = probe(hash);
        assertThat(answer.status()).isIn(200, 422);
        assertThat(answer.bytes().length).isLessThan(100_000);
        assertThat(web.get("/" + hash).status()).isEqualTo(200);
    }

    @Test
    void truncates_oversized_metadata() throws Exception {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB), "png", png);
        byte[] bytes = png.toByteArray();
        ByteArrayOutputStream wordy = new ByteArrayOutputStream();
        wordy.write(bytes, 0, bytes.length - 12);
        for (int i = 0; i < 2_000; i++) {
            wordy.write(chunk("tEXt", ("Comment" + i + "\0" + "word ".repeat(1_000)).getBytes(ISO_8859_1)));
        }
        wordy.write(bytes, bytes.length - 12, 12);
        Reply answer = probe(put("/wordy.png", wordy.toByteArray()));
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.bytes().length).isLessThan(100_000);
        assertThat(metadata(answer).members()).isNotEmpty();
    }

    private static String put(String path, byte[] data) {
        assertThat(web.put(path, data).status()).isEqualTo(200);
        return Sha512.of(data);
    }

    private static Reply probe(String hash) {
        return web.get("/" + hash + "/ffmetadata");
    }

    private static Document metadata(Reply answer) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.document().get("metadata", Document.class).orElseThrow();
    }

    /** Returns a one-pixel PNG with a comment of a few MiB that decompresses to 1 GiB. */
    private static byte[] bomb() throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB), "png", png);
        byte[] bytes = png.toByteArray();
        ByteArrayOutputStream note = new ByteArrayOutputStream();
        note.write("Comment\0\0".getBytes(ISO_8859_1));
        try (DeflaterOutputStream compressed = new DeflaterOutputStream(note, new Deflater(1))) {
            byte[] zeros = new byte[1 << 20];
            for (int i = 0; i < 1_024; i++) {
                compressed.write(zeros);
            }
        }
        ByteArrayOutputStream bomb = new ByteArrayOutputStream();
        bomb.write(bytes, 0, 33);
        bomb.write(chunk("zTXt", note.toByteArray()));
        bomb.write(bytes, 33, bytes.length - 33);
        return bomb.toByteArray();
    }

    private static byte[] chunk(String type, byte[] data) throws IOException {
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(chunk);
        out.writeInt(data.length);
        out.writeBytes(type);
        out.write(data);
        CRC32 sum = new CRC32();
        sum.update(type.getBytes(ISO_8859_1));
        sum.update(data);
        out.writeInt((int) sum.getValue());
        return chunk.toByteArray();
    }

    private static byte[] box(String type, byte[] content) {
        return ByteBuffer.allocate(8 + content.length).putInt(8 + content.length).put(type.getBytes(ISO_8859_1))
                .put(content).array();
    }

    /** Inserts an Exif segment with the camera model before all other segments. */
    private static byte[] withExif(byte[] jpeg, String model) {
        byte[] name = (model + "\0").getBytes(ISO_8859_1);
        ByteBuffer tiff = ByteBuffer.allocate(26 + name.length).put("MM".getBytes(ISO_8859_1))
                .putShort((short) 42).putInt(8)
                .putShort((short) 1).putShort((short) 0x110).putShort((short) 2).putInt(name.length).putInt(26)
                .putInt(0).put(name);
        ByteBuffer segment = ByteBuffer.allocate(10 + tiff.capacity()).putShort((short) 0xFFE1)
                .putShort((short) (8 + tiff.capacity()))
                .put("Exif\0\0".getBytes(ISO_8859_1)).put(tiff.array());
        return ByteBuffer.allocate(jpeg.length + segment.capacity()).put(jpeg, 0, 2).put(segment.array())
                .put(jpeg, 2, jpeg.length - 2).array();
    }

    /** A stream of a given number of zero bytes. */
    private static final class ZeroStream extends InputStream {
        private int left;

        private ZeroStream(int bytes) {
            this.left = bytes;
        }

        @Override
        public int read() {
            return left-- > 0 ? 0 : -1;
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            if (left <= 0) {
                return -1;
            }
            int count = Math.min(left, length);
            Arrays.fill(into, offset, offset + count, (byte) 0);
            left -= count;
            return count;
        }
    }
}
