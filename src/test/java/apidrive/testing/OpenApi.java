package apidrive.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.networknt.schema.Error;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.NonValidationKeyword;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates responses against the node's OpenAPI document. The document allows additional properties, so that later
 * versions can add members. This class forbids them, so that an undocumented member fails the test.
 */
public final class OpenApi {
    private static final Set<String> JSON_TYPES = Set.of("application/json", "text/json", "application/problem+json");
    private static final ObjectMapper JSON = new ObjectMapper();
    /** The document's components are copied into each schema under this key, so that references resolve. */
    private static final String COMPONENTS = "components";
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(
            Dialect.builder(Dialects.getDraft202012()).keyword(new NonValidationKeyword(COMPONENTS)).build());
    private static final JsonNode DOCUMENT = forbidAdditionalProperties(read());

    private OpenApi() {
    }

    /** The ids of the operations with this tag. */
    public static Set<String> operations(String tag) {
        Set<String> ids = new TreeSet<>();
        DOCUMENT.path("paths").forEach(path -> path.forEach(operation -> {
            if (operation.path("tags").path(0).asString().equals(tag)) {
                ids.add(operation.path("operationId").asString());
            }
        }));
        return ids;
    }

    /** All routes, such as {@code GET /metrics}. {@code OpenApiTest} checks that a node has no others. */
    public static Set<String> routes() {
        Set<String> routes = new TreeSet<>();
        DOCUMENT.path("paths").properties().forEach(path -> path.getValue().properties().stream()
                .filter(method -> method.getValue().has("operationId"))
                .forEach(method -> routes.add(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey())));
        return routes;
    }

    /** The id of the operation that was called. */
    public static String operation(Reply reply) {
        return findOperation(reply).path("operationId").asString();
    }

    /** Fails unless the status, headers, media type and JSON body of the response match the document. */
    public static void check(Reply reply) {
        String what = reply + " in the document";
        JsonNode response = resolve(findOperation(reply).path("responses").path(Integer.toString(reply.status())));
        assertThat(response.isObject()).as(what).isTrue();
        for (Map.Entry<String, JsonNode> header : response.path("headers").properties()) {
            if (resolve(header.getValue()).path("required").asBoolean()) {
                assertThat(reply.headers().firstValue(header.getKey())).as(what).isPresent();
            }
        }
        if (!response.has("content") || reply.method().equals("HEAD")) {
            assertThat(reply.bytes()).as(what).isEmpty();
            return;
        }
        String type = reply.headers().firstValue("Content-Type").orElse("none").split(";")[0];
        JsonNode media = response.path("content").path(type);
        assertThat(media.isObject()).as(what + " as " + type).isTrue();
        if (JSON_TYPES.contains(type)) {
            assertThat(validate(media.path("schema"), tree(reply.bytes()))).as(what).isEmpty();
        }
    }

    /** Validates a JSON text against the named schema of the document; returns the errors. */
    public static List<Error> validate(String schema, String json) {
        return validate(DOCUMENT.at("/components/schemas/" + schema), tree(json.getBytes(UTF_8)));
    }

    /** Returns the examples that do not match their schema, each with its error. */
    public static Stream<String> wrongExamples() {
        return DOCUMENT.findParents("example").stream().filter(parent -> parent.has("schema")).flatMap(parent ->
                validate(parent.path("schema"), parent.path("example")).stream()
                .map(error -> parent.path("example") + ": " + error));
    }

    private static List<Error> validate(JsonNode schema, JsonNode value) {
        ObjectNode whole = (ObjectNode) schema.deepCopy();
        whole.set(COMPONENTS, DOCUMENT.path(COMPONENTS));
        return SCHEMAS.getSchema(whole).validate(value,
                context -> context.executionConfig(config -> config.formatAssertionsEnabled(true)));
    }

    private static JsonNode findOperation(Reply reply) {
        String path = reply.uri().getPath();
        String method = reply.method().toLowerCase(Locale.ROOT);
        for (Map.Entry<String, JsonNode> route : DOCUMENT.path("paths").properties()) {
            if (path.matches(route.getKey().replace("{path}", ".*").replaceAll("\\{\\w+}", "[^/]+"))) {
                return route.getValue().path(method);
            }
        }
        throw new AssertionError(path + " is not in the document");
    }

    private static JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? DOCUMENT.at(node.path("$ref").asString().substring(1)) : node;
    }

    private static JsonNode forbidAdditionalProperties(JsonNode node) {
        if (node instanceof ObjectNode object && object.has("properties") && !object.has("additionalProperties")) {
            object.put("additionalProperties", false);
        }
        node.forEach(OpenApi::forbidAdditionalProperties);
        return node;
    }

    private static JsonNode read() {
        try (InputStream document = OpenApi.class.getResourceAsStream("/apidrive/api/node/openapi.json")) {
            return tree(document.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode tree(byte[] json) {
        return JSON.readTree(json);
    }
}
