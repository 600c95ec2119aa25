package apidrive.client.cli;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;

import apidrive.common.name.Printable;
import apidrive.common.text.Formats;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Formats the answers of a server for a terminal. */
public final class Table {
    private Table() {
    }

    /** Returns the value of a field, or a hyphen if it is missing. */
    public static String value(Document document, String name) {
        return document.get(name)
                .map(value -> value instanceof Double number ? String.format(Locale.ROOT, "%.2f", number)
                : printable(value.toString())).orElse("-");
    }

    /** Formats a time in the zone of this computer. */
    public static String time(Instant at) {
        return Formats.time(at, ZoneId.systemDefault());
    }

    /** A document as one line of JSON. */
    public static String json(Document document) {
        return printable(Format.toJson(document));
    }

    /** Escapes control characters, which a terminal would interpret. */
    public static String printable(String text) {
        return Printable.of(text);
    }
}
