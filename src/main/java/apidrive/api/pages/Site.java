package apidrive.api.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.brand.Brand;
import apidrive.common.language.Language;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.google.common.html.HtmlEscapers;

/** Puts the language of one request, and the brand of the drive, into the pages. */
record Site(Language language, Brand brand) {
    /** The path of the {@link #module}. */
    static final String MODULE = "/lib/site.js";

    private static final Pattern FIELD = Pattern.compile("\\{\\{(.+?)}}(?!})|\\{(language|drive)}");
    private static final String ACCENT = ":root { --accent: light-dark(%s, %s); --on-accent: light-dark(%s, %s); }\n";
    private static final String LOGO_GROUND = ":root { --logo-ground: white; }\n";

    /** Returns a file of the webapp with the language and the brand in it. */
    byte[] apply(String path, byte[] file) {
        return switch (path) {
            case "/style.css" -> (new String(file, UTF_8) + style()).getBytes(UTF_8);
            case "/drive/app/app.webmanifest" -> manifest(Format.parseJson(new String(file, UTF_8)));
            case Brand.ICON -> brand.icon().orElse(file);
            default -> path.endsWith(".html") ? fill(new String(file, UTF_8)).getBytes(UTF_8) : file;
        };
    }

    /**
     * Fills in a page: {@code {{A message}}} becomes its translation, {@code {language}} the code of the language, and
     * {@code {drive}} the name of the drive, also in a message.
     */
    String fill(String html) {
        Map<String, String> values = Map.of("language", language.code(), "drive", brand.name());
        return FIELD.matcher(html).replaceAll(field -> Matcher.quoteReplacement(HtmlEscapers.htmlEscaper().escape(
                field.group(1) != null ? language.translate(field.group(1), values) : values.get(field.group(2)))));
    }

    /** Returns the JavaScript module from which the scripts of the pages get the same. */
    byte[] module() {
        Document site = new Document().with("Language", language.code())
                .with("Languages", Language.all().stream().map(Language::code).toList())
                .with("Translations", Document.of(language.translations()))
                .with("Brand", new Document().with("Name", brand.name())
                        .with("LegalNotice", brand.legalNotice().orElse(null))
                        .with("PrivacyPolicy", brand.privacyPolicy().orElse(null)));
        return ("export default " + Format.toJson(site) + ";\n").getBytes(UTF_8);
    }

    private String style() {
        return brand.colour().map(colour -> ACCENT.formatted(colour.onLight(), colour.onDark(),
                colour.onLight().text(), colour.onDark().text())).orElse("")
                + (brand.logo().isPresent() ? LOGO_GROUND : "");
    }

    private byte[] manifest(Document template) {
        return Format.JSON.write(template.with("name", brand.name()).with("short_name", brand.name())
                .with("description", language.translate("Your files, and those of your groups"))
                .with("lang", language.code()).with("theme_color", brand.mainColour().toString()));
    }
}
