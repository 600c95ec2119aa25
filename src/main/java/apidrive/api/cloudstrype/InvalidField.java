package apidrive.api.cloudstrype;

import java.util.List;

import apidrive.wire.Document;

/** A field of a request is missing or wrong. The answer is 400 with {@code {"field": ["message"]}}. */
public final class InvalidField extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String field;

    public InvalidField(String field, String message) {
        super(message);
        this.field = field;
    }

    public static InvalidField missing(String field) {
        return new InvalidField(field, "This field is required.");
    }

    Document document() {
        return new Document().with(field, List.of(getMessage()));
    }
}
