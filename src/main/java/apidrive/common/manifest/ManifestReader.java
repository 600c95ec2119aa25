package apidrive.common.manifest;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

import apidrive.common.net.Hosts;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.JsonFactories;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads {@code .apidrive} files, including handwritten ones. Accepts members in any case and order, entries in any
 * order, ids in any spelling and any number of URLs. Sizes and digests are optional; unknown members are ignored.
 */
public final class ManifestReader {
    private static final JsonFactory JSON = JsonFactories.builder().build();
    private static final String URL_MEMBER = "url";
    private static final int MAX_URLS = 64;
    private static final int MAX_URL_DIGITS = 6;

    private final JsonParser parser;
    private final Map<String, URI> urlCache = new HashMap<>();
    private String file;

    private ManifestReader(JsonParser parser) {
        this.parser = parser;
    }

    /** Reads all files in order and closes {@code in}; throws MALFORMED with a message for the user. */
    public static List<Manifest> read(InputStream in) throws IOException {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), in)) {
            return new ManifestReader(parser).files();
        } catch (StreamReadException | StreamConstraintsException e) {
            throw MALFORMED.because("this is not a manifest: " + e.getOriginalMessage(), e);
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private List<Manifest> files() {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw MALFORMED.because("this is not a manifest: it is not a JSON object with a member for each file");
        }
        List<Manifest> files = new ArrayList<>();
        Set<String> names = new HashSet<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            file = parser.currentName();
            if (!names.add(file)) {
                throw malformed("the name occurs twice");
            }
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                throw malformed("its value is not an array of chunks");
            }
            ManifestBuilder builder = new ManifestBuilder(file);
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                readEntry(builder);
            }
            files.add(builder.build());
        }
        if (parser.nextToken() != null) {
            throw MALFORMED.because("this is not a manifest: something follows the JSON object");
        }
        return files;
    }

    private void readEntry(ManifestBuilder builder) {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw malformed("an entry is not an object");
        }
        ChunkId id = null;
        Long order = null;
        Long size = null;
        Digest digest = null;
        Map<Integer, URI> urls = new TreeMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String member = LowerCase.of(parser.currentName());
            if (parser.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            switch (member) {
                case "id" -> id = ChunkId.parse(text("Id")).orElseThrow(() -> malformed("an Id is not a GUID"));
                case "order" -> order = number("Order");
                case "size" -> size = number("Size");
                case "digest" -> digest = Digest.parse(text("Digest"))
                        .orElseThrow(() -> malformed("a Digest is not a SHA-256 of 64 hexadecimal digits"));
                default -> readUrlOrSkip(member, urls);
            }
        }
        if (id == null || order == null) {
            throw malformed("an entry has no " + (id == null ? "Id" : "Order"));
        }
        builder.add(order, id, List.copyOf(urls.values()), size == null ? OptionalInt.empty()
                : OptionalInt.of(Math.clamp(size, Integer.MIN_VALUE, Integer.MAX_VALUE)),
                Optional.ofNullable(digest));
    }

    /** Reads {@code URL1}, {@code URL2} and so on; skips any other member. */
    private void readUrlOrSkip(String member, Map<Integer, URI> urls) {
        String digits = member.startsWith(URL_MEMBER) ? member.substring(URL_MEMBER.length()) : "";
        if (digits.isEmpty() || digits.length() > MAX_URL_DIGITS
                || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            parser.skipChildren();
            return;
        }
        String url = text("URL" + digits);
        if (url.isBlank()) {
            return;  // the original format has exactly three URLs; unused ones are empty
        }
        if (urls.size() == MAX_URLS) {
            throw malformed("an entry has more than " + MAX_URLS + " URLs");
        }
        urls.put(Integer.valueOf(digits), urlCache.computeIfAbsent(url, this::url));
    }

    private URI url(String text) {
        try {
            URI url = new URI(text.strip());
            boolean isHttp = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
            if (isHttp && Hosts.isCanonical(url) && url.getRawUserInfo() == null && url.getRawFragment() == null) {
                return url;
            }
        } catch (URISyntaxException e) {
            throw malformed("'" + text + "' is not a URL: " + e.getReason());
        }
        throw malformed("'" + text + "' is not an absolute http or https URL with a valid host");
    }

    private String text(String member) {
        if (parser.currentToken() != JsonToken.VALUE_STRING) {
            throw malformed("a value of " + member + " is not a string");
        }
        return parser.getString();
    }

    private long number(String member) {
        if (parser.currentToken() != JsonToken.VALUE_NUMBER_INT
                || parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            throw malformed("a value of " + member + " is not an integer in the allowed range");
        }
        return parser.getLongValue();
    }

    private ProblemException malformed(String reason) {
        return MALFORMED.because("the manifest of '" + file + "' cannot be used: " + reason);
    }
}
