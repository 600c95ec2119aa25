package apidrive.api.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import apidrive.api.peer.PeerHandler;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.http.route.Handler;
import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import jakarta.servlet.ServletException;
import jakarta.ws.rs.Path;
import org.glassfish.jersey.server.model.Resource;
import org.glassfish.jersey.server.model.ResourceMethod;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The OpenAPI description is valid, and matches the real routes and their answers. */
class OpenApiTest {
    @Shared
    private static TestNode node;
    private static TestClient caller;

    @BeforeAll
    static void start() {
        caller = TestClient.of(node);
    }

    @Test
    void the_description_is_valid_and_matches_routes_and_their_security() throws Exception {
        Reply served = caller.get("/api/drive/openapi.json");
        assertThat(served.header("Content-Type")).isEqualTo("application/json");
        ParseOptions options = new ParseOptions();
        options.setResolve(true);
        SwaggerParseResult parsed = new OpenAPIV3Parser().readContents(served.text(), null, options);

        assertThat(parsed.getMessages()).isEmpty();
        assertThat(parsed.getOpenAPI().getOpenapi()).isEqualTo("3.1.0");
        TreeSet<String> described = new TreeSet<>();
        parsed.getOpenAPI().getPaths().forEach((path, item) -> item.readOperationsMap().forEach((method, operation) ->
                described.add(route(method.name(), path, path.startsWith("/api/admin")
                        && operation.getSecurity() != null))));
        assertThat(described).isEqualTo(routes());
    }

    @Test
    void every_route_has_a_row_and_every_row_has_a_route() throws ServletException {
        Stream<String> peerPaths = node.resources().stream().filter(PeerHandler.class::isInstance)
                .flatMap(handler -> ((Handler) handler).methods().keySet().stream());

        assertThat(Stream.concat(peerPaths, routes().stream().map(route -> route.split(" ")[1])).map(RouteTable::find))
                .hasSameElementsAs(RouteTable.rows().stream().filter(row ->
                        row.server() == Route.Server.HANDLER || row.server() == Route.Server.JAX_RS).toList());
    }

    @Test
    void a_path_without_a_row_reaches_no_code() {
        assertThat(Stream.of("/api/drive/new", "/api/admin/new", "/API/ADMIN/settings", "/api/admin/%73ettings",
                "/api/admin/settings;a", "/WEB-INF/not-found.html"))
                .allSatisfy(path -> assertThat(caller.status("GET", path)).as(path).isEqualTo(404));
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
        Stream.of(caller.put("/api/drive/chunk", data), caller.post("/api/drive/chunk", data),
                caller.put(chunk, data), caller.put(chunk, new byte[1]),
                caller.put(chunk, data, "If-None-Match", "*"), caller.put(chunk, new byte[65_537]),
                caller.get(chunk), caller.head(chunk), caller.get(chunk, "Range", "bytes=0-3"),
                caller.get(chunk, "Range", "bytes=99-"), caller.get(unknown), caller.head(unknown),
                caller.postJson("/api/drive/store", "{\"Data\":\"AQID\"}"), caller.postJson("/api/drive/store", "{}"),
                caller.post("/api/drive/store", data, "Content-Type", "text/plain"),
                caller.postJson("/api/drive/retrieve", "{\"Id\":\"" + id + "\"}"),
                caller.postJson("/api/drive/retrieve", "{\"Id\":\"00000000-0000-8000-8000-000000000001\"}"),
                caller.postBson("/api/drive/batch/store", storeRequest),
                caller.postBson("/api/drive/batch/retrieve", idRequest),
                caller.postBson("/api/drive/batch/renew", idRequest),
                caller.get("/api/drive/slots"), caller.get("/api/drive/load"),
                caller.get("/api/drive/network"), caller.get("/api/drive/servers"),
                caller.get("/api/drive/servers", "Accept", "text/json"), caller.get("/api/drive/servers?near="),
                caller.get("/api/drive/servers?limit=x"), caller.get("/api/drive/servers", "If-None-Match",
                        caller.get("/api/drive/servers").header("ETag")),
                caller.get("/api/drive/openapi.json"), caller.get("/metrics"),
                caller.postJson("/api/drive/join", "{}"),
                caller.get("/health/live"), caller.get("/health/ready")).forEach(answer -> {
                    OpenApi.check(answer);
                    answered.add(OpenApi.operation(answer));
                });

        assertThat(answered).containsAll(OpenApi.operations("chunks")).containsAll(OpenApi.operations("batches"))
                .containsAll(OpenApi.operations("node"));
    }

    private static TreeSet<String> routes() throws ServletException {
        TreeSet<String> routes = new TreeSet<>();
        for (Object resource : node.resources()) {
            if (resource instanceof PeerHandler) {
                continue;  // peer routes are not a public API
            }
            if (resource instanceof Handler handler) {
                handler.methods().forEach((path, methods) ->
                        methods.forEach(method -> routes.add(route(method, path))));
            } else if (resource.getClass().isAnnotationPresent(Path.class)) {
                addRoutes(Resource.from(resource.getClass()), "", routes);
            }
        }
        return routes;
    }

    private static void addRoutes(Resource resource, String parentPath, Set<String> routes) {
        String path = (parentPath + "/" + resource.getPath()).replaceAll("/+", "/").replaceAll(": [^}]+", "");
        for (ResourceMethod method : resource.getResourceMethods()) {
            routes.add(route(method.getHttpMethod(), path));
        }
        resource.getChildResources().forEach(child -> addRoutes(child, path, routes));
    }

    private static String route(String method, String path) {
        return route(method, path, RouteTable.find(path).needsAdministrator(method));
    }

    private static String route(String method, String path, boolean isGuarded) {
        return method + " " + path + (isGuarded ? " (administrators only)" : "");
    }
}
