package apidrive.legacy.hifadhi;

import static apidrive.common.problem.Problem.PEER_FAILED;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.tree.Label;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import apidrive.http.download.ByteRanges;
import apidrive.http.download.ContentHeaders;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.hc.client5.http.utils.DateUtils;
import org.apache.hc.core5.http.Header;

/**
 * A download in progress from the instance that owns the file.
 *
 * @param isPublic whether the owner sends it without a signature or grant
 */
record OwnerDownload(ShardClient.OpenReply reply, boolean isPublic) implements AutoCloseable {
    /** The size in bytes; negative if the owner did not send it. */
    long size() {
        return reply.response().getEntity().getContentLength();
    }

    /** The stream throws if it ends before {@link #size}. */
    InputStream bytes() throws IOException {
        return reply.response().getEntity().getContent();
    }

    /** Our nodes send the SHA-256; original instances do not. */
    Optional<Digest> sha256() {
        return header("ETag").flatMap(tag -> Digest.parse(tag.replace("\"", "")));
    }

    /**
     * Returns a text that changes when the file does. It is empty for a file that an original instance has just
     * written, because another write in the same second would get the same time (RFC 9110 §8.8.2.2).
     */
    Optional<String> validator() {
        Instant sentAt = DateUtils.parseStandardDate(reply.response(), "Date");
        List<String> recent = sentAt == null ? List.of()
                : Stream.of(sentAt.minusSeconds(1), sentAt).map(Answers::stamp).toList();
        return sha256().map(Digest::toString).or(() ->
                header("Last-Updated").filter(stamp -> !recent.contains(stamp)).map(stamp -> stamp + " " + size()));
    }

    /** Returns an answer that passes the bytes on, or one range of them. The caller closes this afterwards. */
    Answer passOn(HttpServletRequest request, Label label) {
        boolean isHead = request.getMethod().equals("HEAD");
        List<ByteRanges.Span> ranges = isHead || request.getHeader("If-Range") != null ? List.of()
                : ByteRanges.parse(request.getHeader("Range"), size());
        ByteRanges.Span span = ranges.size() == 1 ? ranges.get(0) : new ByteRanges.Span(0, size() - 1);
        Answer answer = ranges.size() == 1 ? Answer.of(206).with("Content-Range", span.of(size())) : Answer.of(200);
        ContentHeaders.fields(label, false, Optional.empty()).forEach(answer::with);
        answer.with("Accept-Ranges", "bytes").with("Content-Length", span.length());
        return isHead ? answer
                : answer.body(out ->
                        AbortedResponseFilter.guard(request, "file of another instance", () -> copy(span, out)));
    }

    @Override
    public void close() {
        reply.close();
    }

    /** Skips the bytes before the range, because original instances ignore Range in requests from other instances. */
    private void copy(ByteRanges.Span span, OutputStream out) throws IOException {
        for (long sent = 0; sent < span.length(); sent += Chunk.MAX_BYTES) {
            out.write(read(sent == 0 ? span.first() : 0, (int) Math.min(Chunk.MAX_BYTES, span.length() - sent)));
        }
    }

    private byte[] read(long skip, int length) {
        try {
            bytes().skipNBytes(skip);
            return bytes().readNBytes(length);
        } catch (IOException e) {
            throw PEER_FAILED.because("the owner stopped sending the file", e);
        }
    }

    private Optional<String> header(String name) {
        return Optional.ofNullable(reply.response().getFirstHeader(name)).map(Header::getValue);
    }
}
