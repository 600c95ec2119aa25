package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

import jakarta.servlet.http.HttpServletRequest;

/**
 * An XML answer that may take minutes. Like S3, it sends status 200 and whitespace, so that clients and proxies do
 * not time out. A failure after that is an {@code Error} document in the body, for which S3 clients check.
 */
final class SlowAnswer {
    static final Duration MAX_SILENCE = Duration.ofSeconds(5);

    /** Computes the root element, and calls {@code onProgress} often. */
    @FunctionalInterface
    interface Work {
        String run(Runnable onProgress) throws IOException;
    }

    private final HttpServletRequest http;
    private final HandlerResponse response;
    private long silentSince = System.nanoTime();

    SlowAnswer(HttpServletRequest http, HandlerResponse response) {
        this.http = http;
        this.response = response;
    }

    void send(Work work) throws IOException {
        response.setContentType(ErrorAnswers.XML);
        response.setHeader("X-Accel-Buffering", "no");  // nginx would hold the whitespace back
        String root;
        try {
            root = work.run(this::keepAlive);
        } catch (RuntimeException e) {
            if (!response.isCommitted()) {
                throw e;
            }
            root = new String(ErrorAnswers.of(e, http).body(), UTF_8).substring(Xml.DECLARATION.length());
        }
        if (response.isCommitted()) {
            write(root);
        } else {
            response.getWriter().write(Xml.DECLARATION + root);
        }
    }

    private void keepAlive() {
        if (System.nanoTime() - silentSince >= MAX_SILENCE.toNanos()) {
            try {
                write(response.isCommitted() ? " " : Xml.DECLARATION);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            silentSince = System.nanoTime();
        }
    }

    private void write(String text) throws IOException {
        response.getOutputStream().write(text.getBytes(UTF_8));
        response.flushBuffer();
    }
}
