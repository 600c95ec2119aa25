package apidrive.api.sync.files;

import java.util.Map;
import java.util.Optional;

import apidrive.api.dav.Multistatus;
import apidrive.api.dav.PropertyNames;
import apidrive.directory.protocols.sync.TreeEntry;

/** Computes some properties of files and folders. Thread-safe. */
@FunctionalInterface
public interface PropertySource {
    /** Returns the value of a property, as {@link Multistatus#response} needs it. Empty if there is none. */
    @FunctionalInterface
    interface Property {
        Optional<?> of(TreeEntry entry);
    }

    /**
     * Returns the properties for one answer, by their {@linkplain PropertyNames prefixed names}. This runs for
     * each listing, so it reads nothing until a property is asked for.
     */
    Map<String, Property> properties(TreeRequest request);
}
