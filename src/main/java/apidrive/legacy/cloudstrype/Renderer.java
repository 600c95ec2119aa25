package apidrive.legacy.cloudstrype;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;

import apidrive.common.wire.Format;
import apidrive.http.Answer;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import jakarta.servlet.http.HttpServletRequest;

/** Writes the body of an answer as JSON, or as a page that shows the JSON. */
final class Renderer {

    static final Set<String> FORMATS = Set.of("json", "html", "api");

    private static final JsonFactory JSON = new JsonFactory();
    private static final Template PAGE = Template.load(Renderer.class, "answer.html");
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

    private Renderer() {
    }

    static Answer render(Answer answer, Object body, HttpServletRequest request, Target target) {
        json(answer, body);
        if (!wantsPage(request, target)) {
            return answer;
        }
        String page = PAGE.fill(Map.of("root", target.root(), "method", request.getMethod(), "path", target.path(),
                "status", String.valueOf(answer.status()), "json", indent(answer.body())));
        return answer.with("Content-Security-Policy", POLICY).body("text/html; charset=utf-8", page.getBytes(UTF_8));
    }

    static Answer json(Answer answer, Object body) {
        return answer.with("Cache-Control", "no-store").with("X-Content-Type-Options", "nosniff")
                .body(Format.JSON_TYPE, Format.JSON.write(body));
    }

    private static boolean wantsPage(HttpServletRequest request, Target target) {
        return target.isFirstGeneration() && !target.format().map("json"::equals)
                .orElseGet(() -> String.valueOf(request.getHeader("Accept")).contains(Format.JSON_TYPE));
    }

    private static String indent(byte[] json) {
        StringWriter text = new StringWriter();
        try (JsonParser parser = JSON.createParser(json); JsonGenerator generator = JSON.createGenerator(text)) {
            parser.nextToken();
            generator.useDefaultPrettyPrinter().copyCurrentStructure(parser);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
