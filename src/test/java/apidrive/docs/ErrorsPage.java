package apidrive.docs;

import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.problem.Problem;

/** Generates the page Errors, with a section for each {@link Problem}. */
final class ErrorsPage {
    private static final String INTRODUCTION = """
            # Errors

            When a request to the native API fails, the answer is a problem document (RFC 9457) like this one:

            ```json
            {
              "type": "%s",
              "title": "%s",
              "status": %d,
              "detail": "…",
              "Message": "…",
              "Help": "/%s"
            }
            ```

            Let your program look at `type`, which never changes, and show `detail` to people. `Message` repeats
            `detail` for older clients. `Help` leads to the section of this page that says what to do.

            Some errors that a person can correct also have a `Reason`, such as `password-too-common`, and values for
            it in `Limit`, `Name`, `Person` or `Time`. The pages translate an error by its reason, or else by its type.

            This page is generated from the list of errors in the code, `Problem.java`.
            """;

    private ErrorsPage() {
    }

    /** Takes the titles of the guides from {@code index}, the text of the documentation's first page. */
    static String generate(String index) {
        Problem example = Problem.QUOTA_EXCEEDED;
        Markdown page = new Markdown()
                .add(INTRODUCTION.formatted(example.type(), example.title(), example.status(), example.help()));
        Stream.of(Problem.values()).sorted(Comparator.comparing(Problem::status)).forEach(problem -> page
                .add("## " + problem.text())
                .paragraph("**" + problem.status() + " " + Markdown.sentence(problem.title()) + "** "
                        + Markdown.sentence(problem.advice())
                        + problem.guide().map(guide -> " See " + link(guide, index) + ".").orElse("")));
        return page.toString();
    }

    private static String link(String guide, String index) {
        String file = guide.replaceFirst("^docs/(.*)\\.html.*", "$1.md");
        String title = Pattern.compile("\\[(.*)]\\(" + Pattern.quote(file) + "\\)").matcher(index).results()
                .findFirst().orElseThrow(() -> new IllegalStateException("the index has no link to " + file)).group(1);
        return Markdown.link(title, guide);
    }
}
