package apidrive.api.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Puts icons of the Tabler WebJar into the files that name them, so that a page needs no request for its icons. */
final class Icons {
    static final Set<String> FILES = Set.of("/shared/icons.js", "/shared/chevron.svg", "/index.html");

    private static final Pattern REFERENCE = Pattern.compile("tabler:([a-z0-9-]+)");
    /** Precedes each stroke of an icon, because its first move may be relative to the origin. */
    private static final String TO_ORIGIN = "M0 0";
    private static final Map<String, String> PATHS = new ConcurrentHashMap<>();

    private Icons() {
    }

    /** Replaces each {@code tabler:NAME} by the SVG path data of that icon. */
    static byte[] fill(byte[] file) throws IOException {
        String text = new String(file, UTF_8);
        Set<String> names = REFERENCE.matcher(text).results().map(found -> found.group(1)).collect(Collectors.toSet());
        if (!PATHS.keySet().containsAll(names)) {
            PATHS.putAll(read(names));
        }
        return REFERENCE.matcher(text).replaceAll(found -> PATHS.getOrDefault(found.group(1), "$0")).getBytes(UTF_8);
    }

    /** The file has the form {@code {"bell": [["path", {"d": "M10 5"}], ...], ...}}, with 5,000 icons. */
    private static Map<String, String> read(Set<String> names) throws IOException {
        Map<String, String> paths = new HashMap<>();
        try (JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(),
                OwnResources.library("tabler__icons", "tabler-nodes-outline.json"))) {
            String icon = null;
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.PROPERTY_NAME && json.streamReadContext().getParent().inRoot()) {
                    icon = json.currentName();
                } else if (token == JsonToken.VALUE_STRING && "d".equals(json.currentName()) && names.contains(icon)) {
                    paths.merge(icon, TO_ORIGIN + json.getString(), String::concat);
                }
            }
        }
        return paths;
    }
}
