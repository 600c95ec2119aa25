package apidrive.api.sync.files;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.dav.Multistatus;
import apidrive.api.sync.FileIds;
import apidrive.directory.protocols.sync.TreeEntry;

/**
 * The properties whose form the phones dictate: the long id, and those of a Live Photo. That is a picture and a film,
 * each of which has the id of the other in a dead property.
 */
public record PhoneProperties(FileIds ids) implements PropertySource {
    static final String LIVE_PHOTO = "nc:metadata-files-live-photo";
    private static final String STORED_LIVE_PHOTO = "{http://nextcloud.org/ns}metadata-files-live-photo";
    /** Only a plain text, because the apps obey elements, and any writer of the file can store some. */
    private static final Pattern TEXT = Pattern.compile("<[^<>]+>([^<>]+)</[^<>]+>");

    @Override
    public Map<String, Property> properties(TreeRequest request) {
        return Map.of("oc:id", entry -> Optional.of(ids.of(entry.resource(), request.http())),
                LIVE_PHOTO, entry -> partner(entry)
                        .map(xml -> new Multistatus.Verbatim("<%1$s>%2$s</%1$s>".formatted(LIVE_PHOTO, xml))),
                "nc:hidden", entry -> Optional.of(partner(entry).isPresent() && isFilm(entry)));
    }

    /** Returns the text of {@link #LIVE_PHOTO}, escaped for XML. */
    private static Optional<String> partner(TreeEntry entry) {
        return Optional.ofNullable(entry.resource().properties().get(STORED_LIVE_PHOTO)).map(TEXT::matcher)
                .filter(Matcher::matches).map(text -> text.group(1));
    }

    private static boolean isFilm(TreeEntry entry) {
        return entry.resource().version().filter(file -> file.label().plainType().equals("video/quicktime"))
                .isPresent();
    }
}
