package apidrive.directory.features.webhook;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.stream.Stream;

import apidrive.common.name.FileName;
import apidrive.common.text.Keyword;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * Chooses events by their kind and the path of their file below the webhook's folder.
 *
 * @param id S3's name for the filter, which each event repeats; may be empty
 */
public record EventFilter(String id, List<Kind> kinds, String prefix, String suffix) {
    /** All events of all files. */
    public static final EventFilter ALL = new EventFilter("", List.of(Kind.values()), "", "");

    private static final int MAX_FILTERS = 10;  // of a webhook
    private static final int MAX_TEXT_BYTES = 1_024;  // the longest key of S3

    /** A move removes one path and creates another. */
    public enum Kind implements Keyword {
        CREATED, REMOVED;

        /** Reads {@link #text()}. Throws MALFORMED. */
        public static Kind parse(String text) {
            return Keyword.find(values(), text)
                    .orElseThrow(() -> MALFORMED.because("the kinds of events are created and removed"));
        }
    }

    /** Throws MALFORMED without a kind, and for a text of more than 1,024 bytes. */
    public EventFilter {
        if (kinds.isEmpty()) {
            throw MALFORMED.because("a filter needs at least one kind of event");
        }
        Stream.of(id, prefix, suffix).forEach(FileName::requireCharacters);
        if (Stream.of(id, prefix, suffix).anyMatch(text -> text.getBytes(UTF_8).length > MAX_TEXT_BYTES)) {
            throw MALFORMED.because("the id, prefix and suffix of a filter have at most " + MAX_TEXT_BYTES + " bytes");
        }
        kinds = kinds.stream().distinct().sorted().toList();
    }

    /** The filter in the native API and the database. */
    public Document document() {
        return new Document().with("Id", id).with("Events", kinds.stream().map(Kind::text).toList())
                .with("Prefix", prefix).with("Suffix", suffix);
    }

    boolean matches(Kind kind, String path) {
        return kinds.contains(kind) && path.startsWith(prefix) && path.endsWith(suffix);
    }

    /** Writes the filters of a webhook for the database. Throws MALFORMED if there are too many. */
    static String json(List<EventFilter> filters) {
        if (filters.size() > MAX_FILTERS) {
            throw MALFORMED.because("a webhook has at most " + MAX_FILTERS + " filters");
        }
        return Format.toJson(new Document().with("Filters", filters.stream().map(EventFilter::document).toList()));
    }

    /** Reads {@link #json}. */
    static List<EventFilter> parse(String json) {
        return list(Format.parseJson(json), "Filters", Document.class)
                .map(one -> new EventFilter(one.text("Id").orElseThrow(),
                        list(one, "Events", String.class).map(Kind::parse).toList(),
                        one.text("Prefix").orElseThrow(), one.text("Suffix").orElseThrow())).toList();
    }

    private static <T> Stream<T> list(Document document, String name, Class<T> type) {
        return ((List<?>) document.get(name).orElseThrow()).stream().map(type::cast);
    }
}
