package apidrive.api.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.language.Language;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.google.common.html.HtmlEscapers;

/** Puts the language of one request, and the name of the drive, into the pages. */
record Site(Language language) {
    /** The path of the {@link #module}. */
    static final String MODULE = "/lib/site.js";

    private static final String NAME = "API Drive";
    private static final Pattern FIELD = Pattern.compile("\\{\\{(.+?)}}(?!})|\\{(language|drive)}");

    /**
     * Fills in a page: {@code {{A message}}} becomes its translation, {@code {language}} the code of the language, and
     * {@code {drive}} the name of the drive, also in a message.
     */
    String fill(String html) {
        Map<String, String> values = Map.of("language", language.code(), "drive", NAME);
        return FIELD.matcher(html).replaceAll(field -> Matcher.quoteReplacement(HtmlEscapers.htmlEscaper().escape(
                field.group(1) != null ? language.translate(field.group(1), values) : values.get(field.group(2)))));
    }

    /** Returns the JavaScript module from which the scripts of the pages get the same. */
    byte[] module() {
        Document site = new Document().with("Language", language.code())
                .with("Languages", Language.all().stream().map(Language::code).toList())
                .with("Translations", Document.of(language.translations()))
                .with("Brand", new Document().with("Name", NAME).with("IsCustom", false)
                        .with("LegalNotice", null).with("PrivacyPolicy", null));
        return ("export default " + Format.toJson(site) + ";\n").getBytes(UTF_8);
    }
}
