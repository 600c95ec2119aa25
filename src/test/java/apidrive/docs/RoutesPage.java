package apidrive.docs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.common.text.UpperCase;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Generates the page Routes of the native API from the OpenAPI document, with a section for each of its tags. */
final class RoutesPage {
    private static final Path SOURCE = Path.of("src/main/resources/apidrive/api/node/openapi.json");
    private static final String INTRODUCTION = """
            # Routes of the native API

            This page helps you to find a route. [Native API by example](api.md) shows how to sign in and call one, and
            [Errors](errors.md) explains the failures. Bodies, headers and answers are in the OpenAPI document, which
            each server has:

            ```text
            curl https://drive.example.org/api/drive/openapi.json
            ```

            This page is generated from that document.
            """;

    private final JsonNode document;

    private RoutesPage(JsonNode document) {
        this.document = document;
    }

    static String generate() throws IOException {
        return new RoutesPage(new ObjectMapper().readTree(SOURCE.toFile())).write();
    }

    private String write() {
        Markdown page = new Markdown().add(INTRODUCTION);
        for (JsonNode tag : document.path("tags")) {
            String name = tag.path("name").asString();
            page.add("## " + UpperCase.of(name.substring(0, 1)) + name.substring(1))
                    .paragraph(Markdown.sentence(tag.path("description").asString())).list(routes(name));
        }
        return page.toString();
    }

    private List<String> routes(String tag) {
        List<String> routes = new ArrayList<>();
        document.path("paths").properties().stream().sorted(Map.Entry.comparingByKey()).forEach(path -> {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                JsonNode operation = method.getValue();
                if (operation.path("tags").path(0).asString().equals(tag)) {
                    routes.add("`" + UpperCase.of(method.getKey()) + " " + path.getKey() + "`: "
                            + Markdown.sentence(operation.path("summary").asString())
                            + query(path.getValue(), operation));
                }
            }
        });
        return routes;
    }

    private String query(JsonNode path, JsonNode operation) {
        List<String> names = Stream.of(path, operation).flatMap(owner -> owner.path("parameters").valueStream())
                .map(this::resolve).filter(parameter -> parameter.path("in").asString().equals("query"))
                .map(parameter -> parameter.path("name").asString()).distinct().toList();
        return names.isEmpty() ? "" : " Parameters: " + Markdown.codes(names) + ".";
    }

    private JsonNode resolve(JsonNode parameter) {
        return parameter.has("$ref") ? document.at(parameter.path("$ref").asString().substring(1)) : parameter;
    }
}
