package apidrive.api.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import apidrive.api.chunks.Caller;
import apidrive.api.peer.PeerServlet;
import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.http.ApiServlet;
import apidrive.testing.OpenApi;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import jakarta.servlet.ServletException;
import jakarta.ws.rs.Path;
import org.glassfish.jersey.server.model.Resource;
import org.glassfish.jersey.server.model.ResourceMethod;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The OpenAPI description is valid, and matches the real routes and their answers. */
class OpenApiTest {
    private static TestNode node;
    private static Caller caller;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        caller = new Caller(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void the_description_is_valid_and_matches_routes_and_their_security() throws Exception {
        HttpResponse<byte[]> served = caller.call("GET", "/api/drive/openapi.json", null);
        assertThat(Caller.header(served, "Content-Type")).isEqualTo("application/json");
        ParseOptions options = new ParseOptions();
        options.setResolve(true);
        SwaggerParseResult parsed = new OpenAPIV3Parser().readContents(Caller.text(served), null, options);

        assertThat(parsed.getMessages()).isEmpty();
        assertThat(parsed.getOpenAPI().getOpenapi()).isEqualTo("3.1.0");
        TreeSet<String> described = new TreeSet<>();
        parsed.getOpenAPI().getPaths().forEach((path, item) -> item.readOperationsMap().forEach((method, operation) ->
                described.add(route(method.name(), path, path.startsWith("/api/admin")
                        && operation.getSecurity() != null))));
        assertThat(described).isEqualTo(routes());
    }

    @Test
    void each_example_is_an_instance_of_its_schema() {
        assertThat(OpenApi.wrongExamples()).isEmpty();
    }

    @Test
    void real_answers_match_the_description() {
        byte[] data = "described".getBytes(UTF_8);
        String id = Chunk.of(data).id().toString();
        String chunk = "/api/drive/chunk/" + id;
        String unknown = "/api/drive/chunk/00000000-0000-8000-8000-000000000001";
        Document storeRequest = new Document().with("Data", data);
        Document idRequest = new Document().with("Id", Chunk.of(data).id());
        Set<String> answered = new TreeSet<>();
        Stream.of(caller.call("PUT", "/api/drive/chunk", data), caller.call("POST", "/api/drive/chunk", data),
                caller.call("PUT", chunk, data), caller.call("PUT", chunk, new byte[1]),
                caller.call("PUT", chunk, data, "If-None-Match", "*"), caller.call("PUT", chunk, new byte[65_537]),
                caller.call("GET", chunk, null), caller.call("HEAD", chunk, null),
                caller.call("GET", chunk, null, "Range", "bytes=0-3"),
                caller.call("GET", chunk, null, "Range", "bytes=99-"),
                caller.call("GET", unknown, null), caller.call("HEAD", unknown, null),
                caller.json("/api/drive/store", "{\"Data\":\"AQID\"}"), caller.json("/api/drive/store", "{}"),
                caller.call("POST", "/api/drive/store", data, "Content-Type", "text/plain"),
                caller.json("/api/drive/retrieve", "{\"Id\":\"" + id + "\"}"),
                caller.json("/api/drive/retrieve", "{\"Id\":\"00000000-0000-8000-8000-000000000001\"}"),
                caller.bson("/api/drive/batch/store", storeRequest),
                caller.bson("/api/drive/batch/retrieve", idRequest),
                caller.bson("/api/drive/batch/renew", idRequest),
                caller.call("GET", "/api/drive/slots", null), caller.call("GET", "/api/drive/load", null),
                caller.call("GET", "/api/drive/network", null), caller.call("GET", "/api/drive/servers", null),
                caller.call("GET", "/api/drive/servers", null, "Accept", "text/json"),
                caller.call("GET", "/api/drive/servers?near=", null),
                caller.call("GET", "/api/drive/servers?limit=x", null),
                caller.call("GET", "/api/drive/servers", null, "If-None-Match",
                        Caller.header(caller.call("GET", "/api/drive/servers", null), "ETag")),
                caller.call("GET", "/api/drive/openapi.json", null), caller.call("GET", "/metrics", null),
                caller.call("GET", "/health/live", null), caller.call("GET", "/health/ready", null))
                .forEach(answer -> {
                    OpenApi.check(answer);
                    answered.add(OpenApi.operation(answer));
                });

        assertThat(answered).containsAll(OpenApi.operations("chunks")).containsAll(OpenApi.operations("batches"))
                .containsAll(OpenApi.operations("node"));
    }

    private static TreeSet<String> routes() throws ServletException {
        TreeSet<String> routes = new TreeSet<>();
        for (Object resource : node.resources()) {
            if (resource instanceof PeerServlet) {
                continue;  // peer routes are not a public API
            }
            if (resource instanceof ApiServlet servlet) {
                for (String path : servlet.paths()) {
                    servlet.methods(path, null).forEach(method -> routes.add(route(method, path, false)));
                    servlet.subPath().ifPresent(below ->
                            servlet.methods(path, below)
                            .forEach(method -> routes.add(route(method, path + below, false))));
                }
            } else if (resource.getClass().isAnnotationPresent(Path.class)) {
                addRoutes(Resource.from(resource.getClass()), "", routes);
            }
        }
        return routes;
    }

    private static void addRoutes(Resource resource, String parentPath, Set<String> routes) {
        String path = (parentPath + "/" + resource.getPath()).replaceAll("/+", "/").replaceAll(": [^}]+", "");
        for (ResourceMethod method : resource.getResourceMethods()) {
            routes.add(route(method.getHttpMethod(), path, !method.getNameBindings().isEmpty()));
        }
        resource.getChildResources().forEach(child -> addRoutes(child, path, routes));
    }

    private static String route(String method, String path, boolean isGuarded) {
        return method + " " + path + (isGuarded ? " (administrators only)" : "");
    }
}
