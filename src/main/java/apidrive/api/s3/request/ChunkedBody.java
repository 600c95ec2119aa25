package apidrive.api.s3.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.s3.format.S3Error;
import apidrive.common.wire.BulkInput;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;

/** Decodes an {@code aws-chunked} body without keeping its chunks, and checks the signature of each at its end. */
final class ChunkedBody extends BulkInput {
    private static final int MAX_LINE = 256;  // the longest valid line has 96 bytes
    private static final Pattern CHUNK = Pattern.compile("(\\p{XDigit}{1,15})(?:;chunk-signature=(\\w+))?");

    private final InputStream in;
    private final Optional<SignatureV4> signatures;
    private final Optional<String> trailerName;
    private Hasher sha256 = Hashing.sha256().newHasher();
    private long remaining;
    private String signature;
    private String trailer;
    private boolean isEnded;

    /** {@code signatures} is empty if the chunks are not signed. */
    ChunkedBody(InputStream in, Optional<SignatureV4> signatures, Optional<String> trailerName) {
        this.in = new BufferedInputStream(in, MAX_LINE);
        this.signatures = signatures;
        this.trailerName = trailerName;
    }

    /** Returns the value of the trailer, once the body has ended. */
    String trailer() {
        return trailer;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        if (remaining == 0 && !isEnded) {
            beginChunk();
        }
        if (isEnded) {
            return -1;
        }
        int count = in.read(into, offset, (int) Math.min(length, remaining));
        require(count > 0);
        if (signatures.isPresent()) {
            sha256.putBytes(into, offset, count);
        }
        remaining -= count;
        if (remaining == 0) {
            require(readLine().isEmpty());
            checkChunk();
        }
        return count;
    }

    private void beginChunk() throws IOException {
        Matcher line = CHUNK.matcher(readLine());
        require(line.matches());
        remaining = HexFormat.fromHexDigitsToLong(line.group(1));
        signature = Objects.requireNonNullElse(line.group(2), "");
        if (remaining == 0) {
            checkChunk();
            if (trailerName.isPresent()) {
                readTrailer(trailerName.get());
            }
            require(new String(in.readNBytes(MAX_LINE), ISO_8859_1).isBlank() && in.read() < 0);
            isEnded = true;
        }
    }

    private void checkChunk() {
        signatures.ifPresent(chain -> chain.checkChunk(sha256.hash().asBytes(), signature));
        sha256 = Hashing.sha256().newHasher();
    }

    private void readTrailer(String name) throws IOException {
        trailer = readField(name);
        if (signatures.isPresent()) {
            signatures.get().checkTrailer(name + ":" + trailer, readField("x-amz-trailer-signature"));
        }
    }

    private String readField(String name) throws IOException {
        String line = readLine();
        String[] field = (line.isEmpty() ? readLine() : line).split(":", 2);  // minio-go adds an empty line
        require(field.length == 2 && field[0].equalsIgnoreCase(name));
        return field[1].strip();
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            require(next >= 0 && line.length() < MAX_LINE);
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private static void require(boolean isValid) {
        if (!isValid) {
            throw S3Error.INCOMPLETE_BODY.because("The aws-chunked body is incomplete or invalid.");
        }
    }
}
