package apidrive.postgres.raft;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Reads the members of a document. A missing member, or one of another type, throws MALFORMED. */
record Fields(Document document) {
    static Fields parse(String base64) {
        return new Fields(Format.BSON.readDocument(Base64.getDecoder().decode(base64)));
    }

    static String toBase64(Document document) {
        return Base64.getEncoder().encodeToString(Format.BSON.write(document));
    }

    String text(String name) {
        return get(name, String.class);
    }

    UUID uuid(String name) {
        return UUID.fromString(text(name));
    }

    long number(String name) {
        return get(name, Long.class);
    }

    int integer(String name) {
        return Math.toIntExact(number(name));
    }

    boolean flag(String name) {
        return get(name, Boolean.class);
    }

    byte[] bytes(String name) {
        return get(name, byte[].class);
    }

    Fields part(String name) {
        return new Fields(get(name, Document.class));
    }

    Optional<Fields> optional(String name) {
        return document.get(name, Document.class).map(Fields::new);
    }

    <T> List<T> list(String name, Function<Fields, T> reader) {
        List<?> items = get(name, List.class);
        return items.stream().map(item -> reader.apply(new Fields((Document) item))).toList();
    }

    private <T> T get(String name, Class<T> type) {
        return document.get(name, type).orElseThrow(() -> Problem.MALFORMED.because(name + " is missing"));
    }
}
