package apidrive.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;

import apidrive.wire.Document;
import apidrive.wire.Format;

/** What a server says, made fit for a terminal. */
public final class Table {
    private Table() {
    }

    /** A member's value, a hyphen where there is none. */
    public static String value(Document document, String name) {
        return document.get(name).map(value -> value instanceof Double number ? String.format(Locale.ROOT, "%.2f", number)
                : printable(value.toString())).orElse("-");
    }

    /** A document as one line of JSON. */
    public static String json(Document document) {
        return new String(Format.JSON.write(document), UTF_8);
    }

    /** Without control characters, which could do things to a terminal. */
    public static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
