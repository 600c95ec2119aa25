package apidrive.http;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.wire.Document;

/**
 * Reads the members of a request's JSON body. Methods throw MALFORMED for a value of the wrong type: ignoring it could
 * create a link without the password or expiry that the client asked for.
 */
public record Fields(Document document) {
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

    /** Reads an id in a URL. Throws NOT_FOUND if it is not a UUID. */
    public static UUID id(String text) {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException _) {
            throw NOT_FOUND.because("'" + text + "' is not an id");
        }
    }

    /** Reads a parameter or header as a time of RFC 3339, whose year has four digits. Throws MALFORMED. */
    public static Instant time(String name, String text) {
        String reason = name + " must be a time like 2026-03-01T14:30:00Z (RFC 3339)";
        if (!text.matches("\\d{4}-.*")) {
            throw MALFORMED.because(reason);
        }
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            throw MALFORMED.because(reason, e);
        }
    }

    /** Reads a parameter or header as a whole number from 0, with at most 18 digits. Throws MALFORMED. */
    public static long count(String name, String text) {
        return count(name, text, Long.MAX_VALUE);
    }

    /** Reads a parameter or header as a whole number from 0 to {@code max}. Throws MALFORMED. */
    public static long count(String name, String text, long max) {
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) > max) {
            throw MALFORMED.because(name + " is not a whole number up to " + max);
        }
        return Long.parseLong(text);
    }

    /** Returns these fields. Throws MALFORMED if there are others, such as a misspelled {@code Password}. */
    public Fields only(String... names) {
        for (String member : document.members().keySet()) {
            if (Stream.of(names).noneMatch(member::equalsIgnoreCase)) {
                throw MALFORMED.because(member + " is unknown; the allowed members are " + String.join(", ", names));
            }
        }
        return this;
    }

    /** Whether the body has this member, even if its value is null. */
    public boolean has(String name) {
        return document.members().keySet().stream().anyMatch(name::equalsIgnoreCase);
    }

    public String required(String name) {
        return text(name).orElseThrow(() -> MALFORMED.because(name + " is missing"));
    }

    public Optional<String> text(String name) {
        return typed(name, document.text(name), "a string");
    }

    public Optional<Boolean> flag(String name) {
        return typed(name, document.get(name, Boolean.class), "true or false");
    }

    public Optional<Long> number(String name, long min, long max) {
        return typed(name, document.number(name).stream().filter(value -> value >= min && value <= max).boxed()
                .findFirst(), "a whole number from " + min + " to " + max);
    }

    /** Reads a required member with {@code min} to {@code max} bytes in base64. */
    public byte[] bytes(String name, int min, int max) {
        return document.bytes(name).filter(bytes -> bytes.length >= min && bytes.length <= max).orElseThrow(() ->
                MALFORMED.because(name + " must be " + (min == max ? "" : min + " to ") + max + " bytes in base64"));
    }

    public Optional<Document> object(String name) {
        return typed(name, document.get(name, Document.class), "an object");
    }

    public Optional<List<String>> texts(String name) {
        return typed(name, document.get(name, List.class), "a list")
                .map(values -> ((List<?>) values).stream().map(String::valueOf).toList());
    }

    /** Reads an array of UUIDs; a missing one counts as empty. */
    public List<UUID> ids(String name) {
        return texts(name).orElse(List.of()).stream().map(Fields::id).toList();
    }

    /** Reads a list of objects. */
    public Optional<List<Document>> objects(String name) {
        return typed(name, document.get(name, List.class).map(values -> (List<?>) values)
                .filter(values -> values.stream().allMatch(Document.class::isInstance)), "a list of objects")
                .map(values -> values.stream().map(Document.class::cast).toList());
    }

    /** Reads a time after {@code now}. */
    public Optional<Instant> future(String name, Instant now) {
        String rule = "a time in the future, written like 2040-01-31T12:00:00Z";
        try {
            return typed(name, text(name).map(Instant::parse)
                    .filter(time -> time.isAfter(now) && !time.isAfter(LATEST)), rule);
        } catch (DateTimeParseException e) {
            throw MALFORMED.because(name + " must be " + rule, e);
        }
    }

    private <T> Optional<T> typed(String name, Optional<T> value, String rule) {
        if (value.isEmpty() && document.get(name).isPresent()) {
            throw MALFORMED.because(name + " must be " + rule);
        }
        return value;
    }
}
