package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.StreamConstraintsException;

/** Reads arbitrary documents from JSON (RFC 8259). */
final class JsonDocuments {
    static final long ANY_TOKENS = -1;

    private JsonDocuments() {
    }

    /**
     * Returns a parser that shares no field names with others. A factory keeps thousands of the names that its parsers
     * have read, each of up to 50,000 characters, so clients could fill the heap through a shared one.
     */
    static JsonParser parser(byte[] body, long maxTokens, boolean isStrict) {
        return JsonFactories.builder(maxTokens).disable(TokenStreamFactory.Feature.INTERN_PROPERTY_NAMES)
                .configure(StreamReadFeature.STRICT_DUPLICATE_DETECTION, isStrict).build()
                .createParser(ObjectReadContext.empty(), body);
    }

    /** An object, or an array of objects. */
    static List<Document> read(byte[] body, long maxTokens) {
        return read(body, maxTokens, false);
    }

    /** Reads like {@link #read(byte[], long)}, and refuses an object that repeats a name. */
    static List<Document> readStrictly(byte[] body, long maxTokens) {
        return read(body, maxTokens, true);
    }

    private static List<Document> read(byte[] body, long maxTokens, boolean isStrict) {
        try (JsonParser parser = parser(body, maxTokens, isStrict)) {
            List<Document> documents = new ArrayList<>();
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                documents.add(document(parser, 0));
            } else if (parser.currentToken() == JsonToken.START_ARRAY) {
                while (parser.nextToken() == JsonToken.START_OBJECT) {
                    documents.add(document(parser, 0));
                }
            }
            JsonToken last = parser.currentToken();
            if (last != JsonToken.END_OBJECT && last != JsonToken.END_ARRAY || parser.nextToken() != null) {
                throw MALFORMED.because("the body is neither a JSON object nor an array of them");
            }
            return documents;
        } catch (StreamConstraintsException e) {
            throw MALFORMED.because("the body has too many JSON values, or one that is too long", e);
        } catch (JacksonException e) {
            throw MALFORMED.because("the body is not JSON" + (isStrict ? ", or an object has a name twice" : ""), e);
        }
    }

    private static Document document(JsonParser parser, int depth) {
        Document.checkDepth(depth);
        Document document = new Document();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            document.with(name, value(parser, depth));
        }
        return document;
    }

    private static Object value(JsonParser parser, int depth) {
        return switch (parser.currentToken()) {
            case VALUE_STRING -> parser.getString();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NUMBER_INT -> parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                    ? (Object) parser.getDoubleValue() : (Object) parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case START_OBJECT -> document(parser, depth + 1);
            case START_ARRAY -> list(parser, depth + 1);
            default -> null;
        };
    }

    private static List<Object> list(JsonParser parser, int depth) {
        Document.checkDepth(depth);
        List<Object> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            list.add(value(parser, depth));
        }
        return list;
    }
}
