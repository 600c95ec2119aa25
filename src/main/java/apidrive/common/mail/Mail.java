package apidrive.common.mail;

import static java.util.stream.Collectors.joining;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import apidrive.common.brand.Brand;
import apidrive.common.language.Language;

/**
 * An e-mail to one address.
 *
 * @param subject    control characters become spaces, so it may contain a name that a client has chosen
 * @param paragraphs plain text; a paragraph that is only a URL becomes a link
 */
public record Mail(String to, Language language, String subject, List<String> paragraphs) {
    private static final String PAGE = """
            <!DOCTYPE html>
            <html lang="%1$s"><head><style>a { color: %2$s; }</style></head>
            <body style="font-family: sans-serif; line-height: 1.5; max-width: 40em;">
            <div style="padding: 12px 0; border-bottom: 3px solid %2$s; font-size: 18px;">%3$s<b>%4$s</b></div>
            %5$s
            <div style="padding: 12px 0; font-size: 13px;">%6$s</div>
            </body></html>
            """;
    private static final String LOGO =
            "<img src=\"%s\" alt=\"\" height=\"32\" style=\"margin-right: 12px; vertical-align: middle;\">";

    public Mail {
        subject = subject.replaceAll("\\p{Cntrl}", " ");
    }

    public Mail(String to, Language language, String subject, String... paragraphs) {
        this(to, language, subject, List.of(paragraphs));
    }

    String text(Brand brand) {
        String footer = legalLinks(brand).entrySet().stream()
                .map(link -> link.getKey() + " <" + link.getValue() + ">\n").collect(joining());
        return String.join("\n\n", paragraphs) + "\n" + (footer.isEmpty() ? "" : "\n-- \n" + footer);
    }

    /** {@code url} is the public URL of the drive. */
    String html(Brand brand, URI url) {
        return PAGE.formatted(language.code(), brand.mainColour().onLight(),
                brand.logo().isEmpty() ? "" : LOGO.formatted(escape(url + Brand.LOGO)), escape(brand.name()),
                paragraphs.stream().map(Mail::html).collect(joining("\n")), legalLinks(brand).entrySet().stream()
                        .map(link -> link(link.getKey(), link.getValue())).collect(joining(" · ")));
    }

    /** Returns the URLs by their labels. */
    private Map<String, String> legalLinks(Brand brand) {
        Map<String, String> links = new LinkedHashMap<>();
        brand.legalNotice().ifPresent(url -> links.put(language.translate("Legal notice"), url));
        brand.privacyPolicy().ifPresent(url -> links.put(language.translate("Privacy policy"), url));
        return links;
    }

    private static String html(String paragraph) {
        return "<p>" + (paragraph.matches("https?://\\S+") ? link(paragraph, paragraph)
                : escape(paragraph).replace("\n", "<br>")) + "</p>";
    }

    private static String link(String label, String url) {
        return "<a href=\"" + escape(url) + "\">" + escape(label) + "</a>";
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
