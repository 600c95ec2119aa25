package apidrive.parser.text;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.text.LowerCase;

/** The kinds of files that have text. */
public enum TextFormat {
    PDF("pdf", "application/pdf"),
    HTML("x?html?", "text/html|application/xhtml\\+xml"),
    /** Includes the older binary formats, so that their owners learn why there is no text. */
    OFFICE("(doc|xls|ppt|pps)[xm]?|(dot|xlt|pot)[xm]|o[dt][tspg]",
            "application/(msword|vnd\\.(ms-(excel|powerpoint)|openxmlformats|oasis\\.opendocument).*)"),
    PLAIN("te?xt|md|markdown|rst|adoc|org|tex|bib|log|[ct]sv|jsonl?|xml|ya?ml|toml|ini|cfg|conf|properties|srt|vtt"
            + "|ics|vcf|diff|patch|sql|s?css|[cm]?js|jsx|tsx?|vue|java|kts?|scala|groovy|gradle|[ch](pp)?|cc|cs|go|rs"
            + "|swift|dart|py|rb|php|p[lm]|lua|r|hs|clj|exs?|erl|(ba|z)?sh|bat|ps1|mk|cmake|proto|tf",
            "text/(?!rtf).*|application/(json|xml|yaml|javascript|sql|x-sh)");

    private static final Pattern PLAIN_NAME = Pattern.compile("(readme|licen[cs]e|copying|copyright|notice|authors"
            + "|changelog|changes|news|install|notes|(make|docker|jenkins|gem|rake)file)(\\.(am|in|debian))?");

    private final Pattern extensions;
    private final Pattern mediaTypes;

    TextFormat(String extensions, String mediaTypes) {
        this.extensions = Pattern.compile("(?s).*\\.(" + extensions + ")");
        this.mediaTypes = Pattern.compile(mediaTypes);
    }

    /**
     * Returns the likely format of a file; empty if it is not likely to have text. The name comes first, because many
     * clients store every file as {@code application/octet-stream}, and Windows calls CSV an Excel file.
     */
    public static Optional<TextFormat> of(String name, String mediaType) {
        String lowerName = LowerCase.of(name);
        String type = LowerCase.of(mediaType.split(";", 2)[0].strip());
        return find(format -> format.extensions.matcher(lowerName).matches())
                .or(() -> find(format -> format.mediaTypes.matcher(type).matches()))
                .or(() -> PLAIN_NAME.matcher(lowerName).matches() ? Optional.of(PLAIN) : Optional.empty());
    }

    private static Optional<TextFormat> find(Predicate<TextFormat> condition) {
        return Stream.of(values()).filter(condition).findFirst();
    }
}
