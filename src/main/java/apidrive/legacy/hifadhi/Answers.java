package apidrive.legacy.hifadhi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.common.wire.Document;
import apidrive.http.Answer;
import com.fasterxml.jackson.core.io.JsonStringEncoder;

/** Writes answers as Hifadhi does. All text is sent as HTML, so a CSP sandbox keeps scripts from running. */
final class Answers {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss").withZone(ZoneOffset.UTC);
    private static final Pattern ESCAPED_IN_JSON = Pattern.compile("[<>]|[^ -~]");

    private Answers() {
    }

    static Answer ok(Object text) {
        return withText(Answer.of(200), text.toString());
    }

    /** Answers with a {@link Document} or a list. */
    static Answer json(Object value) {
        return ok(toJson(value));
    }

    static Answer withText(Answer answer, String text) {
        return answer.with("X-Content-Type-Options", "nosniff").with("Cache-Control", "no-store")
                .with("Content-Security-Policy", "default-src 'none'; sandbox")
                .body("text/html; charset=utf-8", text.getBytes(UTF_8));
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
        if (value instanceof Document document) {
            return document.members().entrySet().stream()
                    .map(member -> toJson(member.getKey()) + ": " + toJson(member.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Answers::toJson).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof String text) {
            String quoted = '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
            return ESCAPED_IN_JSON.matcher(quoted).replaceAll(match -> Matcher.quoteReplacement(
                    match.group().chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining())));
        }
        return value instanceof Double number ? BigDecimal.valueOf(number).toPlainString() : String.valueOf(value);
    }
}
