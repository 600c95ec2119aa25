package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.bson.BSONException;
import org.bson.BsonBinary;
import org.bson.BsonBinaryReader;
import org.bson.BsonBinarySubType;
import org.bson.BsonType;

/** Reads arbitrary documents from BSON (bsonspec.org, version 1.1). */
final class BsonDocuments {
    private static final int MIN_BYTES = 5;
    private static final Object UNKNOWN = new Object();

    private BsonDocuments() {
    }

    /** Reads concatenated documents. */
    static List<Document> read(byte[] body) {
        List<Document> documents = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN);
        while (buffer.hasRemaining()) {
            int length = buffer.remaining() < MIN_BYTES ? 0 : buffer.getInt(buffer.position());
            if (length < MIN_BYTES || length > buffer.remaining()) {
                throw MALFORMED.because("the body does not consist of whole BSON documents");
            }
            documents.add(readOne(buffer.slice(buffer.position(), length)));
            buffer.position(buffer.position() + length);
        }
        return documents;
    }

    private static Document readOne(ByteBuffer bytes) {
        try (BsonBinaryReader reader = new BsonBinaryReader(bytes)) {
            return document(reader, 0);
        } catch (BSONException | IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw MALFORMED.because("the body is not BSON", e);
        }
    }

    private static Document document(BsonBinaryReader reader, int depth) {
        Document.checkDepth(depth);
        Document document = new Document();
        reader.readStartDocument();
        while (reader.readBsonType() != BsonType.END_OF_DOCUMENT) {
            String name = reader.readName();
            Object value = value(reader, depth);
            if (value != UNKNOWN) {
                document.with(name, value);
            }
        }
        reader.readEndDocument();
        return document;
    }

    private static Object value(BsonBinaryReader reader, int depth) {
        return switch (reader.getCurrentBsonType()) {
            case NULL -> {
                reader.readNull();
                yield null;
            }
            case STRING -> reader.readString();
            case BOOLEAN -> reader.readBoolean();
            case INT32 -> (long) reader.readInt32();
            case INT64 -> reader.readInt64();
            case DOUBLE -> reader.readDouble();
            case DATE_TIME -> Instant.ofEpochMilli(reader.readDateTime());
            case BINARY -> binary(reader.readBinaryData());
            case DOCUMENT -> document(reader, depth + 1);
            case ARRAY -> list(reader, depth + 1);
            default -> {
                reader.skipValue();
                yield UNKNOWN;
            }
        };
    }

    private static Object binary(BsonBinary binary) {
        boolean guid = binary.getType() == BsonBinarySubType.UUID_STANDARD.getValue()
                || binary.getType() == BsonBinarySubType.UUID_LEGACY.getValue();
        return guid && binary.getData().length == ChunkId.BYTES ? ChunkId.ofDotNet(binary.getData())
                : binary.getData();
    }

    private static List<Object> list(BsonBinaryReader reader, int depth) {
        Document.checkDepth(depth);
        List<Object> list = new ArrayList<>();
        reader.readStartArray();
        while (reader.readBsonType() != BsonType.END_OF_DOCUMENT) {
            Object value = value(reader, depth);
            if (value != UNKNOWN) {
                list.add(value);
            }
        }
        reader.readEndArray();
        return list;
    }
}
