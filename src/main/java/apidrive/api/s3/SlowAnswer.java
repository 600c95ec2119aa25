package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Supplier;

import apidrive.common.xml.XmlElement;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import apidrive.http.download.ContentHeaders;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Sends an answer that may take minutes. Like S3, it then sends status 200 and whitespace, so that clients and proxies
 * do not time out. A failure after that is an {@code Error} document in the body, for which S3 clients check.
 */
final class SlowAnswer {
    static final Duration MAX_SILENCE = Duration.ofSeconds(5);

    private final HttpServletRequest http;
    private final HttpServletResponse response;
    private final CrossOrigin cors;
    private long silentSince = System.nanoTime();
    private boolean hasBegun;

    SlowAnswer(HttpServletRequest http, HttpServletResponse response, CrossOrigin cors) {
        this.http = http;
        this.response = response;
        this.cors = cors;
    }

    /**
     * Sends whitespace if the client has waited for long; to be called often. If the answer has to begin now, it gets
     * the headers of {@code start}, and those of the final answer are lost.
     */
    void keepAlive(Supplier<Answer> start) {
        if (System.nanoTime() - silentSince < MAX_SILENCE.toNanos()) {
            return;
        }
        try {
            if (!hasBegun) {
                send(start.get().with("Content-Type", XmlElement.MEDIA_TYPE)
                        .with("X-Accel-Buffering", "no"));  // nginx would hold the whitespace back
            }
            write(hasBegun ? " " : XmlElement.DECLARATION);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        hasBegun = true;
        silentSince = System.nanoTime();
    }

    /** Sends the final answer; only its document, if the answer has begun. */
    void finish(Answer answer) {
        AbortedResponseFilter.guard(http, "of S3", () -> {
            if (hasBegun) {
                write(new String(answer.body(), UTF_8).substring(XmlElement.DECLARATION.length()));
            } else {
                send(answer);
            }
        });
    }

    private void send(Answer answer) throws IOException {
        ContentHeaders.sandbox(answer.header("Content-Type").orElse("")).forEach(answer::with);
        cors.expose(answer).write(response);
    }

    private void write(String text) throws IOException {
        response.getOutputStream().write(text.getBytes(UTF_8));
        response.flushBuffer();
    }
}
