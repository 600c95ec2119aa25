package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import apidrive.common.text.LowerCase;

/** The two body formats. Reading needs the whole body in memory; invalid input always throws MALFORMED. */
public enum Format {
    JSON {
        @Override
        public DriveRequest readRequest(byte[] body) {
            return JsonBody.readRequest(body);
        }

        @Override
        public List<Document> readDocuments(byte[] body) {
            return JsonDocuments.read(body, JsonDocuments.ANY_TOKENS);
        }

        @Override
        public ByteBuffer encode(Object body) {
            return ByteBuffer.wrap(JsonBody.write(body));
        }
    },
    BSON {
        @Override
        public DriveRequest readRequest(byte[] body) {
            return BsonBody.readRequest(body);
        }

        @Override
        public List<Document> readDocuments(byte[] body) {
            return BsonDocuments.read(body);
        }

        @Override
        public ByteBuffer encode(Object body) {
            return BsonBody.encode(body);
        }
    };

    /** Media types as they appear in headers, without parameters. */
    public static final String JSON_TYPE = "application/json";
    /** An alias for JSON that clients of the original API Drive send. */
    public static final String TEXT_JSON_TYPE = "text/json";
    public static final String BSON_TYPE = "application/bson";

    private static final int MAX_SMALL_TOKENS = 2_048;  // names, values and brackets

    /** The format of a Content-Type or one range of an Accept header; empty unless it is JSON or BSON. */
    public static Optional<Format> ofMediaType(String mediaType) {
        String type = LowerCase.of(mediaType.split(";", 2)[0].strip());
        return switch (type) {
            case JSON_TYPE, TEXT_JSON_TYPE -> Optional.of(JSON);
            case BSON_TYPE -> Optional.of(BSON);
            default -> Optional.empty();
        };
    }

    /** Reads what a client sends to {@code store} or {@code retrieve}; throws MALFORMED. */
    public abstract DriveRequest readRequest(byte[] body);

    /**
     * Reads one document or a list of them. Integers become Long, and values of unsupported types are skipped. In
     * JSON, bytes and GUIDs remain strings, so read them with {@link Document#bytes} and {@link Document#id}. Throws
     * MALFORMED.
     */
    public abstract List<Document> readDocuments(byte[] body);

    /** Reads a body of exactly one document; throws MALFORMED otherwise. */
    public Document readDocument(byte[] body) {
        return only(readDocuments(body));
    }

    /** Reads one document from JSON text; throws MALFORMED. */
    public static Document parseJson(String json) {
        return JSON.readDocument(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a document or a list of them as JSON text. */
    public static String toJson(Object body) {
        return new String(JSON.write(body), StandardCharsets.UTF_8);
    }

    /** Writes a document to store. Throws MALFORMED if it could not be read again, as with half a surrogate pair. */
    public byte[] writeReadable(Document document) {
        byte[] written = write(document);
        readDocument(written);
        return written;
    }

    /**
     * Reads the JSON document of a client's request, with about a thousand members at most; throws MALFORMED. Without
     * this limit, a document could take 40 times its size in memory while its request waits.
     */
    public static Document readSmallJson(byte[] body) {
        return only(JsonDocuments.read(body, MAX_SMALL_TOKENS));
    }

    /** Reads a JSON document like {@link #readSmallJson}, and also throws MALFORMED if an object repeats a name. */
    public static Document readStrictJson(byte[] body) {
        return only(JsonDocuments.readStrictly(body, MAX_SMALL_TOKENS));
    }

    private static Document only(List<Document> documents) {
        if (documents.size() != 1) {
            throw MALFORMED.because("the body holds " + documents.size() + " documents, not one");
        }
        return documents.get(0);
    }

    /**
     * Encodes a {@link Document} or a list of them: an array in JSON, concatenated in BSON. The result is the buffer's
     * backing array from 0 to its limit, which saves copying a chunk.
     */
    public abstract ByteBuffer encode(Object body);

    /** Encodes a document or a list of them into a new array. */
    public byte[] write(Object body) {
        ByteBuffer encoded = encode(body);
        return Arrays.copyOf(encoded.array(), encoded.limit());
    }

    /** Encodes a document or a list of them to a stream, which stays open. */
    public void write(Object body, OutputStream out) throws IOException {
        ByteBuffer encoded = encode(body);
        out.write(encoded.array(), 0, encoded.limit());
    }
}
