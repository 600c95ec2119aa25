package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.NOT_FOUND;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.dav.Multistatus;
import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.common.sql.Database;
import apidrive.common.wire.Format;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.legacy.Annotations;
import apidrive.directory.protocols.sync.EntryTags;
import apidrive.http.Answer;
import apidrive.http.Bodies;
import apidrive.http.Fields;

/**
 * The tags of files and folders, which the apps call system tags. Each space has its own list, and the apps know only
 * one. So they get the lists of the person's space and groups together, and the id of a tag is its name in
 * hexadecimal digits. Tags have no colours.
 */
public record TagRoutes(Database database, Annotations annotations) implements SyncRoutes, PropertySource {
    private static final String TAGS = "/remote.php/dav/systemtags";
    private static final String OF_FILES = "/remote.php/dav/systemtags-relations/files";
    private static final Pattern FILE_AND_TAG = Pattern.compile("/([^/]+)/((?:[0-9a-f]{2})+)/?");
    private static final int MAX_LISTED = 10_000;  // as many as one space can have
    private static final int MAX_BYTES = 4_096;  // of a request for a new tag

    @Override
    public Map<String, Route> routes() {
        return Map.of(TAGS, this::all, TAGS + "/", this::all, OF_FILES + "/*", this::assign);
    }

    /** The desktop app shows {@code oc:tags} beside these, so that property would show each tag twice. */
    @Override
    public Map<String, Property> properties(TreeRequest request) {
        EntryTags tags = new EntryTags(database);
        return Map.of("nc:system-tags", entry -> Optional.of(tags.of(entry.resource()).stream()
                .map(tag -> XmlElement.of("nc:system-tag").withAttribute("oc:id", id(tag)).withText(tag)).toList()));
    }

    private Answer all(SyncCall call) throws IOException {
        TreeRequest request = TreeRequest.of(call, database);
        call.requireMethod("PROPFIND", "POST");
        if (call.http().getMethod().equals("POST")) {
            return create(request);
        }
        Multistatus wanted = Multistatus.ofPropfind(request.http());
        Set<String> tags = new TreeSet<>();
        if (Listings.wantsChildren(request.http()) && request.tree().caller().limit().folder().isEmpty()) {
            request.tree().spaces().forEach(space -> annotations.tags(space, request.tree().caller())
                    .limit(MAX_LISTED - tags.size()).forEach(tags::add));
        }
        return Multistatus.answer(request.http(), output -> {
            output.add(wanted.folder(href(request, "")));
            for (String tag : tags) {
                output.add(wanted.response(href(request, tag), name -> switch (name) {
                    case "oc:id" -> Optional.of(id(tag));
                    case "oc:display-name" -> Optional.of(tag);
                    case "oc:user-visible", "oc:user-assignable", "oc:can-assign" -> Optional.of(true);
                    default -> Optional.empty();
                }));
            }
        });
    }

    /** A new tag goes to the list of the person's own space. Another space gets it with its first file. */
    private Answer create(TreeRequest request) throws IOException {
        byte[] body = Bodies.read(request.http().getInputStream(), Bodies.contentLength(request.http()), MAX_BYTES);
        String tag = new Fields(Format.JSON.readDocument(body)).required("name");
        annotations.createTag(request.tree().caller().name(), tag, request.tree().caller());
        return Answer.of(201).with("Content-Location", href(request, tag));
    }

    private Answer assign(SyncCall call) {
        TreeRequest request = TreeRequest.of(call, database);
        Matcher path = FILE_AND_TAG.matcher(call.path().substring(OF_FILES.length()));
        if (!path.matches()) {
            throw NOT_FOUND.because("there is no such tag");
        }
        call.requireMethod("PUT", "DELETE");
        boolean isAdded = call.http().getMethod().equals("PUT");
        String tag = new String(HexFormat.of().parseHex(path.group(2)), UTF_8);
        annotations.edit(request.entryWithId(path.group(1)).resource().path(), request.tree().caller(),
                isAdded ? (tags, attributes) -> tags.add(tag) : (tags, attributes) -> tags.remove(tag));
        return Answer.of(isAdded ? 201 : 204);
    }

    private static String href(TreeRequest request, String tag) {
        return request.call().root() + TAGS + "/" + id(tag);
    }

    private static String id(String tag) {
        return HexFormat.of().formatHex(tag.getBytes(UTF_8));
    }
}
