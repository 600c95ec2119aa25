package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import org.bson.BSONException;
import org.bson.BsonBinary;
import org.bson.BsonBinaryReader;
import org.bson.BsonBinarySubType;
import org.bson.BsonBinaryWriter;
import org.bson.BsonType;
import org.bson.io.BasicOutputBuffer;

/** Bodies in BSON (bsonspec.org, version 1.1). */
final class BsonBody {
    private static final int EMPTY_DOCUMENT_BYTES = 5;
    private static final int OVERHEAD_BYTES = 512;

    private BsonBody() {
    }

    static DriveRequest readRequest(byte[] body) {
        if (body.length < EMPTY_DOCUMENT_BYTES
                || ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN).getInt() != body.length) {
            throw MALFORMED.because("the body is not one whole BSON document");
        }
        try (BsonBinaryReader reader = new BsonBinaryReader(ByteBuffer.wrap(body))) {
            byte[] data = null;
            byte[] guid = null;
            ChunkId id = null;
            Integer copies = null;
            Integer ack = null;
            reader.readStartDocument();
            while (reader.readBsonType() != BsonType.END_OF_DOCUMENT) {
                String name = reader.readName();
                if ("data".equalsIgnoreCase(name)) {
                    data = data(reader);
                } else if ("id".equalsIgnoreCase(name) && reader.getCurrentBsonType() == BsonType.STRING) {
                    guid = null;
                    id = DriveRequest.id(reader.readString());
                } else if ("id".equalsIgnoreCase(name)) {
                    guid = guid(reader);
                    id = guid == null ? null : ChunkId.ofDotNet(guid);
                } else if ("copies".equalsIgnoreCase(name)) {
                    copies = readText(reader).map(DriveRequest::copies).orElse(null);
                } else if ("ack".equalsIgnoreCase(name)) {
                    ack = readText(reader).map(DriveRequest::ack).orElse(null);
                } else {
                    reader.skipValue();
                }
            }
            reader.readEndDocument();
            return new DriveRequest(data, id, guid == null ? null : ChunkId.ofRfc(guid), copies, ack);
        } catch (BSONException | IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw MALFORMED.because("the body is not BSON", e);
        }
    }

    static ByteBuffer encode(Object body) {
        try (BasicOutputBuffer out = new BasicOutputBuffer(capacity(body))) {
            for (Object document : body instanceof List<?> list ? list : List.of(body)) {
                try (BsonBinaryWriter writer = new BsonBinaryWriter(out)) {
                    writeDocument(writer, (Document) document);
                }
            }
            return ByteBuffer.wrap(out.getInternalBuffer(), 0, out.getSize());
        }
    }

    /** An initial buffer size that fits the body's data, so that writing a full chunk needs no reallocation. */
    private static int capacity(Object body) {
        return body instanceof Document document && document.members().get("Data") instanceof byte[] data
                ? data.length + OVERHEAD_BYTES : OVERHEAD_BYTES;
    }

    private static byte[] data(BsonBinaryReader reader) {
        if (reader.getCurrentBsonType() == BsonType.NULL) {
            reader.readNull();
            return null;
        }
        if (reader.getCurrentBsonType() != BsonType.BINARY) {
            throw MALFORMED.because("Data is not binary");
        }
        BsonBinary binary = reader.readBinaryData();
        if (binary.getType() != BsonBinarySubType.BINARY.getValue()
                && binary.getType() != BsonBinarySubType.OLD_BINARY.getValue()) {
            throw MALFORMED.because("Data is binary of subtype " + binary.getType() + ", not 0 or 2");
        }
        return binary.getData();
    }

    private static byte[] guid(BsonBinaryReader reader) {
        if (reader.getCurrentBsonType() == BsonType.NULL) {
            reader.readNull();
            return null;
        }
        if (reader.getCurrentBsonType() != BsonType.BINARY) {
            throw MALFORMED.because("Id is neither binary nor a string");
        }
        BsonBinary binary = reader.readBinaryData();
        boolean isGuidSubtype = binary.getType() == BsonBinarySubType.BINARY.getValue()
                || binary.getType() == BsonBinarySubType.UUID_LEGACY.getValue()
                || binary.getType() == BsonBinarySubType.UUID_STANDARD.getValue();
        if (!isGuidSubtype || binary.getData().length != ChunkId.BYTES) {
            throw MALFORMED.because("Id is not a GUID of 16 bytes under subtype 0, 3 or 4");
        }
        return binary.getData();
    }

    /** An integer or a string, as text; empty for null. */
    private static Optional<String> readText(BsonBinaryReader reader) {
        return switch (reader.getCurrentBsonType()) {
            case NULL -> {
                reader.readNull();
                yield Optional.empty();
            }
            case INT32 -> Optional.of(Integer.toString(reader.readInt32()));
            case INT64 -> Optional.of(Long.toString(reader.readInt64()));
            case STRING -> Optional.of(reader.readString());
            default -> throw MALFORMED.because("Copies or Ack is neither a number nor a string");
        };
    }

    private static void writeDocument(BsonBinaryWriter writer, Document document) {
        writer.writeStartDocument();
        document.forEach((name, value) -> {
            writer.writeName(name);
            writeValue(writer, value);
        });
        writer.writeEndDocument();
    }

    private static void writeValue(BsonBinaryWriter writer, Object value) {
        switch (value) {
            case null -> writer.writeNull();
            case String text -> writer.writeString(text);
            case Boolean flag -> writer.writeBoolean(flag);
            case Integer number -> writer.writeInt32(number);
            case Long number -> writer.writeInt64(number);
            case Double number -> writer.writeDouble(number);
            case byte[] bytes -> writer.writeBinaryData(new BsonBinary(bytes));
            case ChunkId id -> writer.writeBinaryData(new BsonBinary(BsonBinarySubType.UUID_STANDARD, id.toDotNet()));
            case Instant instant -> writer.writeDateTime(instant.toEpochMilli());
            case List<?> list -> {
                writer.writeStartArray();
                list.forEach(element -> writeValue(writer, element));
                writer.writeEndArray();
            }
            case Document document -> writeDocument(writer, document);
            default -> throw new IllegalArgumentException("a body cannot hold a " + value.getClass().getName());
        }
    }
}
