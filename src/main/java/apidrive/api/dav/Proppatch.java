package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.protocols.dav.DeadProperties;
import apidrive.http.Answer;
import org.w3c.dom.Element;

/** PROPPATCH (RFC 4918 §9.2): sets a file's stat, and sets and removes dead properties, all or none. Thread-safe. */
record Proppatch(DeadProperties properties) {
    Answer answer(DavRequest request, List<PropertyUpdate> updates) {
        FilePath path = request.resource().path();
        if (updates.isEmpty()) {
            throw MALFORMED.because("the body names no property");
        }
        List<String> names = updates.stream().map(PropertyUpdate::name).distinct().toList();
        if (names.stream().anyMatch(Propfind::isProtected)) {
            return Multistatus.patched(request.urls().href(path),
                    names.stream().collect(Collectors.groupingBy(name -> Propfind.isProtected(name) ? 403 : 424)));
        }
        apply(request, path, updates);
        return Multistatus.patched(request.urls().href(path), Map.of(200, names));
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
            } else if (!update.name().equals(Checksums.PROPERTY)) {  // rclone repeats the checksums with each date
                set.put(Xml.name(property), xml.toStored(property));
            }
        }
        properties.patch(path, request.caller(), request.condition(path), removed, set, stat);
    }
}
