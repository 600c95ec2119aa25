package apidrive.piece.cloud;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import org.apache.hc.core5.http.HttpStatus;

/** An object in a JSON answer. A member that is required but missing causes the error of an unexpected answer. */
record Json(CloudReply reply, Document document) {
    private static final Pattern ID = Pattern.compile("[\\w:!-]{1,256}");  // safe in the path of a URL

    /** Reads the body of an answer of any status. A body that is not a JSON object has no members. */
    static Json of(CloudReply reply) {
        try {
            return new Json(reply, Format.JSON.readDocument(reply.body()));
        } catch (ProblemException notJson) {
            return new Json(reply, new Document());
        }
    }

    /** Reads an answer that must have the status 200 or 201. */
    static Json ofSuccess(CloudReply reply) {
        if (reply.status() != HttpStatus.SC_OK && reply.status() != HttpStatus.SC_CREATED) {
            throw reply.unexpected();
        }
        return of(reply);
    }

    /** Returns a nested object; without members if it is missing. */
    Json object(String name) {
        return new Json(reply, document.get(name, Document.class).orElseGet(Document::new));
    }

    /** Returns the objects of an array that is required. */
    List<Json> array(String name) {
        if (document.get(name, List.class).isEmpty()) {
            throw reply.unexpected();
        }
        return objects(name);
    }

    /** Returns the objects of an array, or a single object; none if the member is missing. */
    List<Json> objects(String name) {
        List<?> values = document.get(name).map(value -> value instanceof List<?> list ? list : List.of(value))
                .orElse(List.of());
        return values.stream().filter(Document.class::isInstance).map(value -> new Json(reply, (Document) value))
                .toList();
    }

    /** Returns a string that is not empty. */
    Optional<String> text(String name) {
        return document.text(name).filter(text -> !text.isEmpty());
    }

    String required(String name) {
        return text(name).orElseThrow(reply::unexpected);
    }

    /** Returns the id of a file, folder or account. */
    String id(String name) {
        return text(name).filter(ID.asMatchPredicate()).orElseThrow(reply::unexpected);
    }

    boolean has(String name, Object value) {
        return document.get(name).equals(Optional.of(value));
    }

    /** Returns a number that is not negative. Google writes large numbers as strings, and Box with an exponent. */
    Optional<Long> number(String name) {
        return document.get(name, Number.class).map(Number::longValue).filter(value -> value >= 0)
                .or(() -> text(name).filter(text -> text.matches("\\d{1,18}")).map(Long::parseLong));
    }

    /** Throws unless this is the description of a file with the length of {@code data}. */
    void requireSizeOf(byte[] data) {
        if (!number("size").equals(Optional.of((long) data.length))) {
            throw reply.failure("does not confirm that it has stored the whole piece");
        }
    }
}
