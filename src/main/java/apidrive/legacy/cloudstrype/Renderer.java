package apidrive.legacy.cloudstrype;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;

import apidrive.common.brand.Brand;
import apidrive.common.wire.Format;
import apidrive.common.wire.JsonStream;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;

/** Writes the body of an answer as JSON, or as a page that shows the JSON. */
final class Renderer {

    static final Set<String> FORMATS = Set.of("json", "html", "api");

    /** The page before and after the JSON. */
    private static final String[] PAGE = Template.load(Renderer.class, "answer.html").text().split("\\{json}");
    private static final String HTML = "text/html; charset=utf-8";
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

    private Renderer() {
    }

    /** Answers with a small body. */
    static Answer render(Answer answer, Object body, HttpServletRequest request, Target target, Brand brand) {
        if (!wantsPage(request, target)) {
            return json(answer, body);
        }
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        try {
            writePage(values(answer, request, target, brand), body, page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return uncached(answer).with("Content-Security-Policy", POLICY).body(HTML, page.toByteArray());
    }

    /** Answers with a body of any size, which may contain streams. A failure while it is sent aborts the answer. */
    static Answer stream(Answer answer, Object body, HttpServletRequest request, Target target, Brand brand) {
        boolean isPage = wantsPage(request, target);
        if (isPage) {
            answer.with("Content-Security-Policy", POLICY);
        }
        return uncached(answer).with("Content-Type", isPage ? HTML : Format.JSON_TYPE)
                .body(out -> AbortedResponseFilter.guard(request, "of Cloudstrype", () -> {
                    if (request.getMethod().equals("HEAD")) {
                        out.flush();  // no write would fail if the client left, so all of a tree would be read
                    } else if (isPage) {
                        writePage(values(answer, request, target, brand), body, out);
                    } else {
                        JsonStream.write(body, out);
                    }
                }));
    }

    static Answer json(Answer answer, Object body) {
        return uncached(answer).body(Format.JSON_TYPE, Format.JSON.write(body));
    }

    private static Answer uncached(Answer answer) {
        return answer.with("Cache-Control", "no-store").with("X-Content-Type-Options", "nosniff");
    }

    private static boolean wantsPage(HttpServletRequest request, Target target) {
        return target.isFirstGeneration() && !target.format().map("json"::equals)
                .orElseGet(() -> String.valueOf(request.getHeader("Accept")).contains(Format.JSON_TYPE));
    }

    /** Returns the values of the page's placeholders. */
    private static Map<String, String> values(Answer answer, HttpServletRequest request, Target target, Brand brand) {
        return Map.of("root", target.root(), "method", request.getMethod(), "path", target.path(),
                "status", String.valueOf(answer.status()), "drive", brand.name());
    }

    private static void writePage(Map<String, String> values, Object body, OutputStream out) throws IOException {
        out.write(new Template(PAGE[0]).fill(values).getBytes(UTF_8));
        JsonStream.writeIndented(body, new HtmlText(out));
        out.write(new Template(PAGE[1]).fill(values).getBytes(UTF_8));
    }

    /** Escapes markup in UTF-8, where the byte of an ASCII character is never a part of another character. */
    private static final class HtmlText extends FilterOutputStream {
        HtmlText(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(Template.escape(new String(bytes, offset, length, ISO_8859_1)).getBytes(ISO_8859_1));
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }
    }
}
