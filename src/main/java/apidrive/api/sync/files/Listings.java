package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

import apidrive.api.dav.Multistatus;
import apidrive.api.dav.PropertyNames;
import apidrive.api.dav.StatProperties;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;

/** Writes the entries of a tree with the properties of all sources. Thread-safe. */
public record Listings(List<PropertySource> sources) {
    /** Passes the entries of an answer to a visitor. */
    @FunctionalInterface
    public interface Entries {
        void forEach(PersonalTree.Visitor visitor) throws IOException;
    }

    /** Answers a PROPFIND of a path in the tree. Throws FILE_NOT_FOUND. */
    Answer propfind(TreeRequest request, String path) throws IOException {
        Multistatus wanted = Multistatus.ofPropfind(request.http());
        boolean wantsTree = "infinity".equalsIgnoreCase(request.http().getHeader("Depth"));
        boolean wantsChildren = wantsTree || wantsChildren(request.http());
        TreeEntry entry = request.tree().get(path);
        Function<TreeEntry, String> writer = writer(request, wanted);
        String first = writer.apply(entry);
        return !wantsChildren || !entry.isFolder() ? Multistatus.answer(first)
                : Multistatus.answer(request.http(), output -> {
                    output.add(first);
                    PersonalTree.Visitor visitor = child -> output.add(writer.apply(child));
                    if (wantsTree) {
                        request.tree().forEachBelow(entry, visitor);
                    } else {
                        request.tree().forEachChild(entry, visitor);
                    }
                });
    }

    /** Whether a PROPFIND also asks for what a folder contains. Throws FORBIDDEN unless Depth is 0 or 1. */
    static boolean wantsChildren(HttpServletRequest http) {
        String depth = Objects.requireNonNullElse(http.getHeader("Depth"), "1");
        if (!depth.matches("[01]")) {
            throw FORBIDDEN.because("Depth must be 0 or 1");
        }
        return depth.equals("1");
    }

    /** Returns a streamed answer with these entries. */
    public Answer answer(TreeRequest request, Multistatus wanted, Entries entries) {
        Function<TreeEntry, String> writer = writer(request, wanted);
        return Multistatus.answer(request.http(), output -> entries.forEach(entry -> output.add(writer.apply(entry))));
    }

    private Function<TreeEntry, String> writer(TreeRequest request, Multistatus wanted) {
        Map<String, PropertySource.Property> all = new HashMap<>();
        sources.forEach(source -> all.putAll(source.properties(request)));
        return entry -> wanted.response(request.urls().href(entry.path()),
                name -> all.containsKey(name) ? all.get(name).of(entry) : deadProperty(entry, name));
    }

    /**
     * Returns a property that a client has set. These are stored by expanded name, so a prefixed name finds none. That
     * is intended: apps obey such properties, so one member of a group could send the others' downloads to another
     * server.
     */
    private static Optional<?> deadProperty(TreeEntry entry, String name) {
        String xml = entry.resource().properties().get(name);
        return xml == null ? StatProperties.value(name, entry.resource()) : Optional.of(new Multistatus.Verbatim(xml));
    }

    /** Whether a listing returns the dead property of this name for a path. The top of the tree has none. */
    static boolean showsDead(String path, String name) {
        return !path.isEmpty() && (name.equals(PhoneProperties.LIVE_PHOTO) || !PropertyNames.isPrefixed(name));
    }
}
