package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * An ordered set of named members, the structure of every body. A value is null, a String, Boolean, Integer, Long,
 * Double, byte[], {@link ChunkId}, {@link java.time.Instant}, a Document or a List of these. JSON can also be
 * written from a {@link java.util.stream.Stream} of these, once.
 */
public final class Document {
    private static final int MAX_DEPTH = 64;  // limits nesting, which prevents a stack overflow

    private final Map<String, Object> members = new LinkedHashMap<>();

    /** Returns a document with these members, in the order of the map. */
    public static Document of(Map<String, ?> members) {
        Document document = new Document();
        members.forEach(document::with);
        return document;
    }

    /** Adds a member and returns this document. A null value is written as null, not omitted. */
    public Document with(String name, Object value) {
        members.put(name, value);
        return this;
    }

    /** The members in order. */
    public Map<String, Object> members() {
        return Collections.unmodifiableMap(members);
    }

    /** The value of the first member with this name, ignoring case; empty if it is missing or null. */
    public Optional<Object> get(String name) {
        return members.entrySet().stream().filter(member -> member.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue).filter(Objects::nonNull).findFirst();
    }

    /** The member's value; empty if it is missing or has another type. */
    public <T> Optional<T> get(String name, Class<T> type) {
        return get(name).filter(type::isInstance).map(type::cast);
    }

    /** The member's value; empty if it is missing or not a string. */
    public Optional<String> text(String name) {
        return get(name, String.class);
    }

    /** Returns the documents in a list, and skips its other elements; empty if the member is not a list. */
    public List<Document> documents(String name) {
        List<?> values = get(name, List.class).orElse(List.of());
        return values.stream().filter(Document.class::isInstance).map(Document.class::cast).toList();
    }

    /** The member's value; empty if it is missing or not an integer. */
    public OptionalLong number(String name) {
        Object value = get(name).orElse(null);
        return value instanceof Integer || value instanceof Long ? OptionalLong.of(((Number) value).longValue())
                : OptionalLong.empty();
    }

    /** The member's bytes; empty unless it is binary or a base64 string. */
    public Optional<byte[]> bytes(String name) {
        Object value = get(name).orElse(null);
        if (value instanceof String text) {
            try {
                return Optional.of(Base64.getDecoder().decode(text));
            } catch (IllegalArgumentException _) {
                return Optional.empty();
            }
        }
        return value instanceof byte[] bytes ? Optional.of(bytes) : Optional.empty();
    }

    /** The member as an id; empty unless it is an id, a GUID string or 16 bytes in .NET order. */
    public Optional<ChunkId> id(String name) {
        Object value = get(name).orElse(null);
        if (value instanceof String text) {
            return ChunkId.parse(text);
        }
        if (value instanceof byte[] bytes && bytes.length == ChunkId.BYTES) {
            return Optional.of(ChunkId.ofDotNet(bytes));
        }
        return value instanceof ChunkId id ? Optional.of(id) : Optional.empty();
    }

    /** Throws MALFORMED if a reader has gone too deep into nested documents and lists. */
    static void checkDepth(int depth) {
        if (depth > MAX_DEPTH) {
            throw MALFORMED.because("the body is nested deeper than " + MAX_DEPTH);
        }
    }

    void forEach(BiConsumer<String, Object> action) {
        members.forEach(action);
    }
}
