package apidrive.api.sync.files;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.sync.SyncCall;
import apidrive.api.sync.sharing.InternalLinkRoutes;
import apidrive.common.wire.Document;

/** A sentence with placeholders such as <code>{file}</code>, which the apps show as names to tap. Not thread-safe. */
record RichText(String template, Document parameters) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");

    RichText(String template) {
        this(template, new Document());
    }

    /** Writes a time as the iOS app needs it: without a fraction of a second, and with a numeric offset. */
    static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", "+00:00");
    }

    /** Sets a placeholder to a text that leads nowhere. */
    RichText withText(String placeholder, String text) {
        return with(placeholder, new Document().with("type", "highlight").with("id", text).with("name", text));
    }

    /** Sets a placeholder to a file or folder at a path of the tree. */
    RichText withFile(String placeholder, long id, String path, SyncCall call) {
        String plain = path.replaceFirst("/\\z", "");
        return with(placeholder, new Document().with("type", "file").with("id", Long.toString(id))
                .with("name", plain.isEmpty() ? "all files" : plain.substring(plain.lastIndexOf('/') + 1))
                .with("path", plain).with("link", InternalLinkRoutes.url(call, id)));
    }

    private RichText with(String placeholder, Document value) {
        if (template.contains("{" + placeholder + "}")) {
            parameters.with(placeholder, value);
        }
        return this;
    }

    /** Returns the sentence with the names in place of the placeholders. */
    String plain() {
        return PLACEHOLDER.matcher(template).replaceAll(found -> Matcher.quoteReplacement(
                parameters.get(found.group(1), Document.class).flatMap(value -> value.text("name")).orElseThrow()));
    }
}
