package apidrive.legacy.cloudstrype;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;

/** A field of a request is missing or wrong. The answer is 400 with {@code {"field": ["message"]}}. */
public final class InvalidField extends RuntimeException {

    private final String field;

    public InvalidField(String field, String message) {
        super(message);
        this.field = field;
    }

    public static InvalidField missing(String field) {
        return new InvalidField(field, "This field is required.");
    }

    /** Runs {@code action}. A problem that is a key of {@code fields} is rethrown as an error in the mapped field. */
    public static <T> T translate(Map<Problem, String> fields, Supplier<T> action) {
        try {
            return action.get();
        } catch (ProblemException e) {
            throw fields.containsKey(e.problem()) ? new InvalidField(fields.get(e.problem()), e.detail()) : e;
        }
    }

    Document document() {
        return new Document().with(field, List.of(getMessage()));
    }
}
