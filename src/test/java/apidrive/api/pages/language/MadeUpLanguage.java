package apidrive.api.pages.language;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.language.Language;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * A catalogue in which each English word is written in Greek letters, and is 40 % longer. It has the code of Greek, so
 * the browser writes dates and lists in Greek letters too. Any Latin word on a page is then not translated.
 */
final class MadeUpLanguage implements AutoCloseable {
    static final String CODE = "el";

    private static final Path ENGLISH = Path.of("src/main/resources/apidrive/common/language/en.json");
    private static final Path CATALOGUE = Path.of("target/test-classes/apidrive/common/language", CODE + ".json");
    private static final String LATIN = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final String GREEK = "αβςδεφγηιίκλμνοπθρστυύωχψζΑΒΞΔΕΦΓΗΙΊΚΛΜΝΟΠΘΡΣΤΥΎΩΧΨΖ";
    private static final double GROWTH = 0.4;
    /** The syntax of a message, which stays, or a word, which is the group. */
    private static final Pattern PART = Pattern.compile(
            "\\{\\w+, plural, one \\{|} other \\{|\\{\\w+}|</?\\w+>|([A-Za-z]+)");

    /** Puts the catalogue on the class path. */
    MadeUpLanguage() throws IOException {
        Language.all();  // the languages of the menu are listed once, and stay the shipped ones for other tests
        Document catalogue = new Document();
        Format.parseJson(Files.readString(ENGLISH)).members()
                .forEach((message, text) -> catalogue.with(message, translate((String) text)));
        Files.writeString(CATALOGUE, Format.toJson(catalogue));
    }

    /** Returns an English text as the pages show it in this language. */
    static String translate(String english) {
        return PART.matcher(english).replaceAll(part -> Matcher.quoteReplacement(translate(part)));
    }

    private static String translate(MatchResult part) {
        String word = part.group(1);
        return word == null ? part.group() : word.chars()
                .mapToObj(letter -> String.valueOf(GREEK.charAt(LATIN.indexOf(letter)))).collect(joining())
                + "έ".repeat((int) Math.round(word.length() * GROWTH));
    }

    @Override
    public void close() throws IOException {
        Files.delete(CATALOGUE);
    }
}
