package apidrive.api.sync.files;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.Answer;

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
        boolean wantsChildren = wantsTree || Multistatus.wantsChildren(request.http());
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

    /** Returns a streamed answer with these entries. */
    public Answer answer(TreeRequest request, Multistatus wanted, Entries entries) {
        Function<TreeEntry, String> writer = writer(request, wanted);
        return Multistatus.answer(request.http(), output -> entries.forEach(entry -> output.add(writer.apply(entry))));
    }

    private Function<TreeEntry, String> writer(TreeRequest request, Multistatus wanted) {
        Map<String, PropertySource.Property> all = new HashMap<>();
        sources.forEach(source -> all.putAll(source.properties(request)));
        return entry -> wanted.response(request.urls().href(entry.path()),
                name -> all.getOrDefault(name, any -> Optional.empty()).of(entry), entry.resource().properties());
    }
}
