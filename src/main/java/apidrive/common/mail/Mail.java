package apidrive.common.mail;

import static java.util.stream.Collectors.joining;

import java.util.List;

/**
 * An e-mail to one address.
 *
 * @param subject    control characters become spaces, so it may contain a name that a client has chosen
 * @param paragraphs plain text; a paragraph that is only a URL becomes a link
 */
public record Mail(String to, String subject, List<String> paragraphs) {
    public Mail {
        subject = subject.replaceAll("\\p{Cntrl}", " ");
    }

    public Mail(String to, String subject, String... paragraphs) {
        this(to, subject, List.of(paragraphs));
    }

    String text() {
        return String.join("\n\n", paragraphs) + "\n";
    }

    String html() {
        return paragraphs.stream().map(Mail::html).collect(joining("\n", "<!DOCTYPE html>\n<html lang=\"en\"><body>\n",
                "\n</body></html>\n"));
    }

    private static String html(String paragraph) {
        String escaped = paragraph.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
        return paragraph.matches("https?://\\S+") ? "<p><a href=\"" + escaped + "\">" + escaped + "</a></p>"
                : "<p>" + escaped.replace("\n", "<br>") + "</p>";
    }
}
