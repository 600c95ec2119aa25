package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.protocols.dav.DeadProperties;
import apidrive.directory.protocols.dav.Resource;
import apidrive.http.Answer;
import org.w3c.dom.Element;

/** PROPPATCH (RFC 4918 §9.2): sets a file's stat, and sets and removes dead properties, all or none. Thread-safe. */
record Proppatch(DeadProperties properties) {
    /** Refuses a value that a PROPFIND would not return. {@code isShown} says which dead properties it returns. */
    Answer answer(DavRequest request, List<PropertyUpdate> updates, Predicate<String> isShown) {
        Resource resource = request.resource();
        FilePath path = resource.path();
        if (updates.isEmpty()) {
            throw MALFORMED.because("the body names no property");
        }
        List<String> names = updates.stream().map(PropertyUpdate::name).distinct().toList();
        Set<String> refused = updates.stream().filter(update -> !isKept(update, resource, isShown))
                .map(PropertyUpdate::name).collect(Collectors.toSet());
        if (!refused.isEmpty()) {
            return Multistatus.patched(request.urls().href(path),
                    names.stream().collect(Collectors.groupingBy(name -> refused.contains(name) ? 403 : 424)));
        }
        apply(request, path, updates);
        return Multistatus.patched(request.urls().href(path), Map.of(200, names));
    }

    private static boolean isKept(PropertyUpdate update, Resource resource, Predicate<String> isShown) {
        if (update.isRemoval()) {
            return !Propfind.isProtected(update.name());
        }
        if (update.name().equals(Checksums.PROPERTY)) {  // rclone repeats the checksums with each date
            return resource.version().filter(file -> Checksums.has(file, update.property().getTextContent()))
                    .isPresent();
        }
        return resource.version().isPresent() && StatProperties.read(update.property()).isPresent()
                || !Propfind.isProtected(update.name()) && isShown.test(update.name());
    }

    private void apply(DavRequest request, FilePath path, List<PropertyUpdate> updates) {
        Xml xml = new Xml();
        Map<String, String> set = new HashMap<>();
        Set<String> removed = new HashSet<>();
        FileStat stat = FileStat.NONE;
        for (PropertyUpdate update : updates) {
            Element property = update.property();
            if (update.isRemoval()) {
                set.remove(Xml.name(property));
                removed.add(Xml.name(property));
                continue;
            }
            Optional<FileStat> sent = path.isFolder() ? Optional.empty() : StatProperties.read(property);
            if (sent.isPresent()) {
                stat = sent.get().or(stat);
            } else if (!update.name().equals(Checksums.PROPERTY)) {
                set.put(Xml.name(property), xml.toStored(property));
            }
        }
        properties.patch(path, request.caller(), request.condition(path), removed, set, stat);
    }
}
