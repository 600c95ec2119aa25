package apidrive.api.sync.files;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import apidrive.directory.protocols.sync.Favourites;
import com.google.common.base.Suppliers;

/** The property {@code oc:favorite}, which is different for each person. */
public record FavouriteProperty(Favourites favourites) implements PropertySource {
    static final String NAME = "oc:favorite";

    @Override
    public Map<String, Property> properties(TreeRequest request) {
        Supplier<Set<Long>> ids = Suppliers.memoize(() -> Set.copyOf(favourites.ids(request.tree().caller())));
        return Map.of(NAME, entry -> Optional.of(ids.get().contains(entry.resource().id()) ? 1 : 0));
    }
}
