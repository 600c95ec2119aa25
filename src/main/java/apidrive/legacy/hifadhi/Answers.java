package apidrive.legacy.hifadhi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;
import tools.jackson.core.io.JsonStringEncoder;

/** Writes answers as Hifadhi does. All text is sent as HTML, so a CSP sandbox keeps scripts from running. */
final class Answers {
    private static final String TYPE = "text/html; charset=utf-8";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss").withZone(ZoneOffset.UTC);
    private static final Pattern ESCAPED_IN_JSON = Pattern.compile("[<>]|[^ -~]");

    /** Receives JSON piece by piece. */
    private interface Output<E extends Exception> {
        void add(String text) throws E;
    }

    private Answers() {
    }

    static Answer ok(Object text) {
        return withText(Answer.of(200), text.toString());
    }

    /** Answers with a {@link Document} or a list. */
    static Answer json(Object value) {
        return ok(toJson(value));
    }

    /** Answers with a document that contains streams. A failure while it is sent aborts the connection. */
    static Answer stream(HttpServletRequest request, Document document) {
        return sandboxed(Answer.of(200)).with("Content-Type", TYPE).body(out -> AbortedResponseFilter.guard(request,
                "of Hifadhi", () -> write(document, text -> out.write(text.getBytes(UTF_8)))));
    }

    static Answer withText(Answer answer, String text) {
        return sandboxed(answer).body(TYPE, text.getBytes(UTF_8));
    }

    private static Answer sandboxed(Answer answer) {
        return answer.with("X-Content-Type-Options", "nosniff").with("Cache-Control", "no-store")
                .with("Content-Security-Policy", "default-src 'none'; sandbox");
    }

    /** Escapes markup, for text between HTML tags. */
    static String escape(String text) {
        return text.replace("<", "&lt;");
    }

    static String stamp(Instant time) {
        return STAMP.format(time);
    }

    /** Writes JSON like Python: in ASCII, with a space after commas and colons. */
    static String toJson(Object value) {
        StringBuilder json = new StringBuilder();
        Answers.<RuntimeException>write(value, json::append);
        return json.toString();
    }

    private static <E extends Exception> void write(Object value, Output<E> out) throws E {
        String separator = "";
        switch (value) {
            case Document document -> {
                out.add("{");
                for (Map.Entry<String, Object> member : document.members().entrySet()) {
                    out.add(separator + scalar(member.getKey()) + ": ");
                    write(member.getValue(), out);
                    separator = ", ";
                }
                out.add("}");
            }
            case List<?> list -> write(list.stream(), out);
            case Stream<?> stream -> {
                out.add("[");
                for (Iterator<?> elements = stream.iterator(); elements.hasNext(); separator = ", ") {
                    out.add(separator);
                    write(elements.next(), out);
                }
                out.add("]");
            }
            case null, default -> out.add(scalar(value));
        }
    }

    private static String scalar(Object value) {
        if (value instanceof String text) {
            String quoted = '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"';
            return ESCAPED_IN_JSON.matcher(quoted).replaceAll(match -> Matcher.quoteReplacement(
                    match.group().chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining())));
        }
        return value instanceof Double number ? BigDecimal.valueOf(number).toPlainString() : String.valueOf(value);
    }
}
