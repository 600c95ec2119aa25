package apidrive.api.files;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.features.share.Links;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.http.download.ByteRanges;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts one answer against the download limit of a link. It reserves the answer's bytes first, so that parallel
 * requests cannot all end halfway, and releases those that it does not send. It counts a download just before the
 * file's last byte, which it withholds if other requests have reached the limit meanwhile. Not thread-safe.
 */
final class LinkTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(LinkTransfer.class);
    /** Buffers take such an answer at once. So it counts before it begins, when a refusal can still have a status. */
    private static final int SMALL_BYTES = 256 * 1024;

    private final Links links;
    private final Links.Open link;
    private final HttpServletRequest http;
    private long unsent;

    LinkTransfer(Links links, Links.Open link, HttpServletRequest http) {
        this.links = links;
        this.link = link;
        this.http = http;
    }

    /** Counts an answer with a file of {@code size} bytes, or with ranges of it. Throws LINK_NOT_FOUND. */
    Answer ofFile(Answer answer, long size) {
        if (isHead() || answer.status() == HttpServletResponse.SC_NOT_MODIFIED) {
            return answer;
        }
        List<ByteRanges.Span> spans = answer.status() == HttpServletResponse.SC_PARTIAL_CONTENT
                ? ByteRanges.parse(http.getHeader("Range"), size) : List.of(new ByteRanges.Span(0, size - 1));
        boolean hasEnd = spans.getLast().last() == size - 1;
        unsent = spans.stream().mapToLong(ByteRanges.Span::length).sum();
        if (link.isLimited() && size > 0) {
            links.reserve(link, unsent, size);
            RequestScope.onEnd(() -> release(size));
        }
        boolean isSmall = unsent <= SMALL_BYTES;
        if (hasEnd && isSmall) {
            countDownload();
        }
        return answer.filtered(out -> new Meter(out, hasEnd && !isSmall));
    }

    /**
     * Counts an answer with a zip file, whose writer calls {@link #countDownload}. It costs a whole file even if it is
     * interrupted, because its beginning can contain whole files. Throws LINK_NOT_FOUND.
     */
    Answer ofZip(Answer answer) {
        if (link.isLimited() && !isHead()) {
            links.reserve(link, 1, 1);
        }
        return answer;
    }

    /** Throws if the link has a limit, and the download cannot be counted. Without a limit, the download goes on. */
    void countDownload() {
        try {
            links.countDownload(link);
        } catch (ProblemException | SqlFailure e) {
            if (link.isLimited()) {
                throw e;
            }
            LOG.debug("download not counted share={}", link.share().id(), e);
        }
    }

    private void release(long size) {
        try {
            if (unsent > 0) {
                links.release(link, unsent, size);
            }
        } catch (ProblemException | SqlFailure e) {
            LOG.warn("unsent bytes count against a link share={} cause={}", link.share().id(), e.getMessage());
        }
    }

    private boolean isHead() {
        return http.getMethod().equals("HEAD");
    }

    /** Counts the headers between several ranges as bytes of the file, so such a download counts a little early. */
    private final class Meter extends OutputStream {
        private final OutputStream out;
        private final boolean isDownload;

        Meter(OutputStream out, boolean isDownload) {
            this.out = out;
            this.isDownload = isDownload;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            int done = 0;
            if (isDownload && unsent > 0 && length >= unsent) {
                done = (int) unsent - 1;
                send(bytes, offset, done);
                countDownload();
            }
            send(bytes, offset + done, length - done);
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        private void send(byte[] bytes, int offset, int length) throws IOException {
            unsent -= length;  // first, because a write that fails may have sent some
            out.write(bytes, offset, length);
        }
    }
}
