package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Bodies in JSON (RFC 8259). */
final class JsonBody {
    private static final JsonFactory JSON = JsonFactories.builder().build();
    private static final int FIRST_CAPACITY = 256;

    private JsonBody() {
    }

    static DriveRequest readRequest(byte[] body) {
        try (JsonParser parser = JsonDocuments.parser(body, JsonDocuments.ANY_TOKENS, false)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw MALFORMED.because("the body is not a JSON object");
            }
            byte[] data = null;
            ChunkId id = null;
            Integer copies = null;
            Integer ack = null;
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String name = parser.currentName();
                JsonToken value = parser.nextToken();
                if ("data".equalsIgnoreCase(name)) {
                    data = value == JsonToken.VALUE_NULL ? null : data(parser, value);
                } else if ("id".equalsIgnoreCase(name)) {
                    id = value == JsonToken.VALUE_NULL ? null : id(parser, value);
                } else if ("copies".equalsIgnoreCase(name)) {
                    copies = value == JsonToken.VALUE_NULL ? null
                            : Integer.valueOf(DriveRequest.copies(parser.getString()));
                } else if ("ack".equalsIgnoreCase(name)) {
                    ack = value == JsonToken.VALUE_NULL ? null : Integer.valueOf(DriveRequest.ack(parser.getString()));
                } else {
                    parser.skipChildren();
                }
            }
            if (parser.nextToken() != null) {
                throw MALFORMED.because("something follows the JSON object");
            }
            return new DriveRequest(data, id, null, copies, ack);
        } catch (JacksonException e) {
            throw MALFORMED.because("the body is not JSON", e);
        }
    }

    static byte[] write(Object body) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(FIRST_CAPACITY);
        try (JsonGenerator generator = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
            writeValue(generator, body);
        }
        return out.toByteArray();
    }

    private static byte[] data(JsonParser parser, JsonToken value) {
        if (value == JsonToken.VALUE_STRING) {
            return DriveRequest.data(parser.getString());
        }
        if (value != JsonToken.START_ARRAY) {
            throw MALFORMED.because("Data is neither a base64 string nor an array of bytes");
        }
        byte[] bytes = new byte[FIRST_CAPACITY];
        int count = 0;
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (parser.currentToken() != JsonToken.VALUE_NUMBER_INT
                    || parser.getNumberType() != JsonParser.NumberType.INT
                    || parser.getIntValue() < 0 || parser.getIntValue() > 255) {
                throw MALFORMED.because("Data holds something other than integers from 0 to 255");
            }
            if (count == bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * count);
            }
            bytes[count++] = (byte) parser.getIntValue();
        }
        return Arrays.copyOf(bytes, count);
    }

    private static ChunkId id(JsonParser parser, JsonToken value) {
        if (value != JsonToken.VALUE_STRING) {
            throw MALFORMED.because("Id is not a string");
        }
        return DriveRequest.id(parser.getString());
    }

    static void writeValue(JsonGenerator generator, Object value) {
        switch (value) {
            case null -> generator.writeNull();
            case String text -> generator.writeString(text);
            case Boolean flag -> generator.writeBoolean(flag);
            case Integer number -> generator.writeNumber(number);
            case Long number -> generator.writeNumber(number);
            case Double number -> generator.writeNumber(number);
            case byte[] bytes -> generator.writeBinary(bytes);
            case ChunkId _, Instant _ -> generator.writeString(value.toString());
            case List<?> list -> writeArray(generator, list.iterator());
            case Stream<?> stream -> writeArray(generator, stream.iterator());
            case Document document -> {
                generator.writeStartObject();
                for (var member : document.members().entrySet()) {
                    generator.writeName(member.getKey());
                    writeValue(generator, member.getValue());
                }
                generator.writeEndObject();
            }
            default -> throw new IllegalArgumentException("a body cannot hold a " + value.getClass().getName());
        }
    }

    private static void writeArray(JsonGenerator generator, Iterator<?> elements) {
        generator.writeStartArray();
        while (elements.hasNext()) {
            writeValue(generator, elements.next());
        }
        generator.writeEndArray();
    }
}
