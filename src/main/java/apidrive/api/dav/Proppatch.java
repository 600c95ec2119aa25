package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.protocols.dav.DeadProperties;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;
import org.w3c.dom.Element;

/** PROPPATCH (RFC 4918 §9.2): sets a file's stat, and sets and removes dead properties, all or none. Thread-safe. */
record Proppatch(DeadProperties properties) {
    /** Reads the elements {@code set} and {@code remove} of the body. Throws MALFORMED and TOO_LARGE. */
    static List<Element> instructions(HttpServletRequest http) throws IOException {
        return new Xml().read(http, "propertyupdate").map(Xml::children).orElse(List.of());
    }

    Answer answer(DavRequest request, List<Element> instructions) {
        FilePath path = request.resource().path();
        Xml xml = new Xml();
        Map<String, Element> named = new LinkedHashMap<>();
        Map<String, String> set = new HashMap<>();
        Set<String> removed = new HashSet<>();
        FileStat stat = FileStat.NONE;
        for (Element instruction : instructions) {
            for (Element property : Xml.child(instruction, "prop").map(Xml::children).orElse(List.of())) {
                String name = Xml.name(property);
                if (Xml.is(instruction, "set")) {
                    named.put(name, xml.nameOnly(property));
                    Optional<FileStat> sent = path.isFolder() ? Optional.empty() : StatProperties.read(property);
                    if (sent.isPresent()) {
                        stat = sent.get().or(stat);
                    } else if (!Checksums.isProperty(property)) {  // rclone repeats the checksums with each date
                        set.put(name, xml.toStored(property));
                    }
                } else if (Xml.is(instruction, "remove")) {
                    named.put(name, xml.nameOnly(property));
                    set.remove(name);
                    removed.add(name);
                }
            }
        }
        if (named.isEmpty()) {
            throw MALFORMED.because("the body names no property");
        }
        Map<Integer, List<Element>> results;
        if (named.values().stream().anyMatch(Propfind::isProtected)) {
            results = named.values().stream()
                    .collect(Collectors.groupingBy(property -> Propfind.isProtected(property) ? 403 : 424));
        } else {
            properties.patch(path, request.caller(), request.condition(path), removed, set, stat);
            results = Map.of(200, List.copyOf(named.values()));
        }
        return xml.answer(207, xml.element("multistatus", xml.response(request.urls().href(path), results)));
    }
}
