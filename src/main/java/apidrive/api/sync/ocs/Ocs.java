package apidrive.api.sync.ocs;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.xml.XmlElement;
import apidrive.http.Answer;
import apidrive.http.RequestPath;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Writes the envelope {@code ocs} with {@code meta} and {@code data}: in JSON if the app asks for it, else in XML. */
public final class Ocs {
    private static final Pattern ROUTE = Pattern.compile("(?:/sync)?/ocs/v([12])\\.php/.*");
    private static final int OK_OF_VERSION_1 = 100;

    private Ocs() {
    }

    /** Whether the answer to this request has the envelope. */
    public static boolean isRoute(HttpServletRequest http) {
        return ROUTE.matcher(RequestPath.of(http)).matches();
    }

    /** Answers with 200. {@code data} is a {@link Document}, or a list of values that a document can have. */
    public static Answer ok(Object data, HttpServletRequest http) {
        Matcher route = ROUTE.matcher(RequestPath.of(http));
        int code = route.matches() && route.group(1).equals("1") ? OK_OF_VERSION_1 : HttpServletResponse.SC_OK;
        return withBody(Answer.of(200), meta("ok", code, "OK"), data, http);
    }

    /** Replaces the body of an error. Version 1 would send each error as 200, but the apps accept its own status. */
    public static Answer failure(Answer error, String message, HttpServletRequest http) {
        return withBody(error, meta("failure", error.status(), message), List.of(), http);
    }

    private static Document meta(String status, int code, String message) {
        return new Document().with("status", status).with("statuscode", code).with("message", message);
    }

    private static Answer withBody(Answer answer, Document meta, Object data, HttpServletRequest http) {
        Document content = new Document().with("meta", meta).with("data", data);
        if (wantsJson(http)) {
            return answer.body(Format.JSON_TYPE + Answer.CHARSET,
                    Format.JSON.encode(new Document().with("ocs", content)));
        }
        return answer.body(XmlElement.MEDIA_TYPE + Answer.CHARSET, element("ocs", content).toDocument());
    }

    private static boolean wantsJson(HttpServletRequest http) {
        return ("&" + http.getQueryString() + "&").contains("&format=json&")
                || String.valueOf(http.getHeader("Accept")).contains(Format.JSON_TYPE);
    }

    /** As in PHP, true is written as 1, and false and null as nothing. */
    private static XmlElement element(String name, Object value) {
        XmlElement element = XmlElement.of(name);
        switch (value) {
            case null -> { }
            case Document document ->
                    document.members().forEach((member, inner) -> element.add(element(member, inner)));
            case List<?> list -> list.forEach(item -> element.add(element("element", item)));
            case Boolean flag -> element.withText(flag ? "1" : "");
            default -> element.withText(value);
        }
        return element;
    }
}
