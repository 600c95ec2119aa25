package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.api.dav.Multistatus;
import apidrive.api.dav.PropertyNames;
import apidrive.api.dav.Xml;
import apidrive.api.sync.FileIds;
import apidrive.common.problem.ProblemException;
import apidrive.directory.features.search.Condition;
import apidrive.directory.features.search.Condition.Comparison;
import apidrive.directory.features.search.Condition.Field;
import apidrive.directory.features.search.TreeQuery;
import apidrive.http.Fields;
import apidrive.http.FileUrl;
import org.w3c.dom.Element;

/**
 * Reads the part of {@code DAV:basicsearch} (RFC 5323 §5) that the apps send. Methods throw MALFORMED for all else,
 * because an app would take an empty result for the truth.
 */
final class SearchBody {
    /** The apps send up to ten. Each connection to the database keeps the plans of many searches. */
    private static final int MAX_COMPARISONS = 20;
    private static final String FOLDER_TYPE = "httpd/unix-directory";
    private static final String OFFSET = "{https://github.com/icewind1991/SearchDAV/ns}firstresult";
    private static final Pattern SCOPE = Pattern.compile("/?files/([^/]+)/?(.*)", Pattern.DOTALL);
    private static final Pattern CONTAINS = Pattern.compile("%(.*)%", Pattern.DOTALL);
    private static final Pattern STARTS_WITH = Pattern.compile("([^%]*)%");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");
    private static final Map<String, Comparison> COMPARISONS = Map.of("d:lt", Comparison.LESS, "d:lte",
            Comparison.AT_MOST, "d:eq", Comparison.EQUAL, "d:gte", Comparison.AT_LEAST, "d:gt", Comparison.GREATER);
    /** The node reads no EXIF dates. A phone sends the time at which a photo was taken as the date of the file. */
    private static final Map<String, Field> FIELDS = Map.of("oc:fileid", Field.ID, "d:displayname", Field.NAME,
            "oc:size", Field.SIZE, "d:getcontentlength", Field.SIZE, "nc:upload_time", Field.STORED,
            "d:getlastmodified", Field.MODIFIED, "nc:metadata-photos-original_date_time", Field.MODIFIED);

    private final Element search;
    private final TreeRequest request;

    SearchBody(TreeRequest request) throws IOException {
        this.search = child(new Xml().read(request.http(), "searchrequest")
                .orElseThrow(() -> MALFORMED.because("a search needs a body")), "basicsearch");
        this.request = request;
        requireOnly(search, "d:select", "d:from", "d:where", "d:orderby", "d:limit");
    }

    Multistatus wanted() {
        return Multistatus.of(Xml.child(child(search, "select"), "prop"));
    }

    /** The path in the caller's tree. The apps do not percent-encode it, but some encode the name before it. */
    String scope() {
        Element scope = only(child(search, "from"));
        Matcher href = SCOPE.matcher(child(scope, "href").getTextContent());
        boolean isDeep = Xml.child(scope, "depth").stream().allMatch(depth -> text(depth).equals("infinity"));
        if (!href.matches() || !isDeep
                || !request.call().isNameOf(request.tree().caller(), FileUrl.decoded(href.group(1)))) {
            throw MALFORMED.because("the scope must be /files/" + request.user() + " or a folder in it, with the "
                    + "depth infinity");
        }
        return href.group(2);
    }

    Condition condition() {
        if (search.getElementsByTagNameNS("DAV:", "literal").getLength() > MAX_COMPARISONS) {
            throw TOO_LARGE.because("a search has at most " + MAX_COMPARISONS + " comparisons");
        }
        return Xml.child(search, "where").map(where -> condition(only(where))).orElse(Condition.ANY);
    }

    List<TreeQuery.Order> order() {
        return Xml.child(search, "orderby").map(Xml::children).orElse(List.of()).stream().map(order -> {
            requireOnly(order, "d:prop", "d:ascending", "d:descending");
            Field field = Optional.ofNullable(FIELDS.get(property(order))).orElseThrow(() -> unknown(order));
            return new TreeQuery.Order(field, Xml.child(order, "descending").isPresent());
        }).distinct().toList();
    }

    long offset() {
        return limitPart(OFFSET).orElse(0L);
    }

    long limit() {
        return limitPart("d:nresults").orElse(Long.MAX_VALUE);
    }

    private Optional<Long> limitPart(String name) {
        Optional<Element> limit = Xml.child(search, "limit");
        limit.ifPresent(parts -> requireOnly(parts, "d:nresults", OFFSET));
        return limit.map(Xml::children).orElse(List.of()).stream().filter(part -> PropertyNames.of(part).equals(name))
                .map(part -> Fields.count(name, text(part))).findFirst();
    }

    private Condition condition(Element operator) {
        Stream<Condition> operands = Xml.children(operator).stream().map(this::condition);
        return switch (PropertyNames.of(operator)) {
            case "d:and" -> operands.reduce(Condition::and).orElseThrow(() -> unknown(operator));
            case "d:or" -> operands.reduce(Condition::or).orElseThrow(() -> unknown(operator));
            case "d:not" -> condition(only(operator)).negate();
            case "d:is-collection" -> Condition.IS_FOLDER;
            default -> test(operator).orElseThrow(() -> unknown(operator));
        };
    }

    /** Between the outer percent signs of a name, the apps send what the user has typed, without escaping it. */
    private Optional<Condition> test(Element operator) {
        String name = PropertyNames.of(operator);
        String property = property(operator);
        String literal = Xml.child(operator, "literal").orElseThrow(() -> unknown(operator)).getTextContent();
        return switch (property + " " + name) {
            case "d:displayname d:like" -> Optional.of(literal.isEmpty() ? Condition.ANY
                    : group(CONTAINS, literal).map(Condition::nameMatches)
                            .orElseGet(() -> Condition.nameIsLike(literal)));
            case "d:displayname d:eq" -> Optional.of(Condition.nameIs(literal));
            case "d:getcontenttype d:like" -> group(STARTS_WITH, literal).map(Condition::typeStartsWith);
            case "d:getcontenttype d:eq" ->
                    Optional.of(literal.equals(FOLDER_TYPE) ? Condition.IS_FOLDER : Condition.typeIs(literal));
            case "oc:favorite d:eq" -> request.tree().caller().account().map(Condition::isFavouriteOf)
                    .filter(_ -> Set.of("1", "yes", "true").contains(literal));
            default -> Optional.ofNullable(FIELDS.get(property))
                    .filter(field -> field != Field.NAME && COMPARISONS.containsKey(name))
                    .map(field -> Condition.compare(field, COMPARISONS.get(name),
                            value(FileIds.withoutDrive(literal.strip()))));
        };
    }

    /** Android sends a time as seconds, iOS in the form of RFC 3339. */
    private static long value(String literal) {
        try {
            return NUMBER.matcher(literal).matches() ? Long.parseLong(literal)
                    : OffsetDateTime.parse(literal).toEpochSecond();
        } catch (DateTimeParseException e) {
            throw MALFORMED.because("a literal of the search is neither a number nor a time", e);
        }
    }

    private static Optional<String> group(Pattern pattern, String text) {
        return Optional.of(pattern.matcher(text)).filter(Matcher::matches).map(match -> match.group(1));
    }

    /** The name of the property that an element is about; empty if there is none. */
    private static String property(Element parent) {
        return Xml.child(parent, "prop").map(SearchBody::only).map(PropertyNames::of).orElse("");
    }

    private static String text(Element element) {
        return element.getTextContent().strip();
    }

    private static Element child(Element parent, String name) {
        return Xml.child(parent, name)
                .orElseThrow(() -> MALFORMED.because(PropertyNames.of(parent) + " needs d:" + name));
    }

    private static Element only(Element parent) {
        List<Element> children = Xml.children(parent);
        if (children.size() != 1) {
            throw MALFORMED.because(PropertyNames.of(parent) + " must contain exactly one element");
        }
        return children.get(0);
    }

    private static void requireOnly(Element parent, String... names) {
        for (Element child : Xml.children(parent)) {
            if (!List.of(names).contains(PropertyNames.of(child))) {
                throw unknown(child);
            }
        }
    }

    private static ProblemException unknown(Element element) {
        return MALFORMED.because("this server cannot search with this use of "
                + (PropertyNames.of(element) + " " + property(element)).strip());
    }
}
