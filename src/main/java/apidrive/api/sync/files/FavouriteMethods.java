package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.api.dav.Multistatus;
import apidrive.api.dav.PropertyNames;
import apidrive.api.dav.PropertyUpdate;
import apidrive.api.dav.Xml;
import apidrive.directory.protocols.sync.Favourites;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.Answer;
import org.w3c.dom.Element;

/** Sets and lists the favourites of a person. Thread-safe. */
public record FavouriteMethods(Favourites favourites, Listings listings) {
    private static final String NAMESPACE = "http://owncloud.org/ns";

    /**
     * Answers a PROPPATCH of {@code oc:favorite}; empty if it does not name that. Android unmarks a file by removing
     * the property, iOS by setting it to 0.
     */
    Optional<Answer> patch(TreeRequest request, String path, List<PropertyUpdate> updates) {
        if (updates.stream().noneMatch(update -> isFavourite(update.property()))) {
            return Optional.empty();
        }
        if (updates.size() > 1) {
            throw MALFORMED.because("change " + FavouriteProperty.NAME + " in a request of its own");
        }
        PropertyUpdate update = updates.get(0);
        TreeEntry entry = request.tree().get(path);
        favourites.set(entry.resource().path(), request.tree().caller(),
                !update.isRemoval() && isTrue(update.property()));
        String href = request.urls().href(entry.path());
        return Optional.of(Multistatus.patched(href, Map.of(200, List.of(update.name()))));
    }

    /** Answers the REPORT {@code oc:filter-files} with the favourites below a folder. */
    Answer report(TreeRequest request, String path) throws IOException {
        Element body = new Xml().read(Xml.body(request.http()), NAMESPACE, "filter-files")
                .orElseThrow(() -> MALFORMED.because("a report needs a body"));
        List<Element> rules = Xml.children(body).stream().filter(part -> !Xml.is(part, "prop"))
                .flatMap(part -> Xml.children(part).stream()).toList();
        if (rules.size() != 1 || !isFavourite(rules.get(0)) || !isTrue(rules.get(0))) {
            throw MALFORMED.because("the only rule of oc:filter-files that this server knows is oc:favorite with 1");
        }
        TreeEntry folder = request.tree().get(path);
        List<Long> ids = favourites.ids(request.tree().caller());
        return listings.answer(request, Multistatus.of(Xml.child(body, "prop")), visitor ->
                request.tree().forEachById(ids, entry -> {
                    if (folder.isFolder() && entry.path().startsWith(folder.path())) {
                        visitor.visit(entry);
                    }
                }));
    }

    private static boolean isFavourite(Element element) {
        return PropertyNames.of(element).equals(FavouriteProperty.NAME);
    }

    private static boolean isTrue(Element element) {
        return Set.of("1", "true").contains(element.getTextContent().strip());
    }
}
