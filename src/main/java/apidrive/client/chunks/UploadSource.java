package apidrive.client.chunks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import apidrive.common.wire.Digest;

/** The bytes of an upload, which can be read again from any position, and what the server is told about them. */
public interface UploadSource {
    long size() throws IOException;

    /** One line that changes when the bytes change. An upload resumes only in the same state. */
    String state() throws IOException;

    String name();

    Optional<String> mediaType() throws IOException;

    /** Reads all bytes and returns their SHA-256 in lower-case hexadecimal digits. */
    String sha256() throws IOException;

    /** Opens the bytes from {@code offset} on. */
    InputStream open(long offset) throws IOException;

    /** A local file as it is. */
    record Plain(Path file) implements UploadSource {
        @Override
        public long size() throws IOException {
            return Files.size(file);
        }

        @Override
        public String state() throws IOException {
            return size() + " " + Files.getLastModifiedTime(file).toMillis();
        }

        @Override
        public String name() {
            return file.getFileName().toString();
        }

        @Override
        public Optional<String> mediaType() throws IOException {
            return Optional.ofNullable(Files.probeContentType(file));
        }

        @Override
        public String sha256() throws IOException {
            return Digest.ofFile(file).toString();
        }

        @Override
        public InputStream open(long offset) throws IOException {
            return Channels.newInputStream(FileChannel.open(file).position(offset));
        }
    }
}
