package apidrive.api.pages;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.api.pages.DocumentationSearch.Hit;
import com.google.common.html.HtmlEscapers;

/** The results of a search in the documentation. It is a plain page, so it needs no script and can be bookmarked. */
final class SearchPage {
    static final String PATH = "/docs/search.html";
    private static final int MAX_QUERY_CHARACTERS = 200;
    private static final int MAX_RESULTS = 30;
    private static final int PASSAGE_CHARACTERS = 240;  // two or three lines
    private static final int CHARACTERS_BEFORE_MATCH = 80;
    private static final String RESULT = "<li><a href=\"./%s\">%s</a><p>%s</p></li>";

    private SearchPage() {
    }

    /** Returns the HTML for any text that a user has typed. */
    static String render(String typed) {
        String query = typed.substring(0, Math.min(typed.length(), MAX_QUERY_CHARACTERS)).strip();
        List<String> stems = DocumentationSearch.stems(query);
        List<Hit> hits = DocumentationSearch.find(stems);
        Pattern words = Pattern.compile("(?iu)(?<![\\p{L}\\p{N}])(?:"
                + stems.stream().map(Pattern::quote).collect(Collectors.joining("|")) + ")[\\p{L}\\p{N}]*");
        String results = hits.stream().limit(MAX_RESULTS).map(hit -> result(hit, words)).collect(Collectors.joining());
        return Documentation.frame("search", query.isEmpty() ? "Search" : escape(query) + " · Search", escape(query),
                "<h1>Search</h1><p>" + summary(query, hits.size()) + "</p>"
                + (hits.isEmpty() ? "" : "<ol class=\"results\">" + results + "</ol>"));
    }

    private static String summary(String query, int count) {
        String quoted = "“" + escape(query) + "”";
        if (query.isEmpty()) {
            return "Type a few words into the search field.";
        }
        if (count == 0) {
            return "Nothing was found for " + quoted + ". Try fewer or other words, or look through "
                    + "<a href=\"./index.html\">all pages</a>.";
        }
        return (count > MAX_RESULTS ? "The best " + MAX_RESULTS + " of " : "") + count
                + (count == 1 ? " result for " : " results for ") + quoted;
    }

    private static String result(Hit hit, Pattern words) {
        Section section = hit.section();
        String name = section.title().text() + (section.isStartOfPage() ? "" : " › " + section.heading().text());
        return RESULT.formatted(escape(section.url()), escape(name), marked(excerpt(hit.passage(), words), words));
    }

    /** Cuts a long passage between words, around the first match. */
    private static String excerpt(String passage, Pattern words) {
        Matcher match = words.matcher(passage);
        int wanted = match.find() ? match.start() - CHARACTERS_BEFORE_MATCH : 0;
        int start = passage.lastIndexOf(' ', Math.min(wanted, passage.length() - PASSAGE_CHARACTERS)) + 1;
        int end = passage.indexOf(' ', start + PASSAGE_CHARACTERS);
        return (start > 0 ? "… " : "") + (end < 0 ? passage.substring(start) : passage.substring(start, end) + " …");
    }

    private static String marked(String text, Pattern words) {
        StringBuilder html = new StringBuilder();
        int done = 0;
        for (Matcher match = words.matcher(text); match.find(); done = match.end()) {
            html.append(escape(text.substring(done, match.start()))).append("<mark>").append(escape(match.group()))
                    .append("</mark>");
        }
        return html.append(escape(text.substring(done))).toString();
    }

    private static String escape(String text) {
        return HtmlEscapers.htmlEscaper().escape(text);
    }
}
