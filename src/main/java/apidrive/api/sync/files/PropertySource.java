package apidrive.api.sync.files;

import java.util.Map;
import java.util.Optional;

import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.sync.TreeEntry;

/** Computes some properties of files and folders. Thread-safe. */
@FunctionalInterface
public interface PropertySource {
    /** Returns the value of a property: an {@link XmlElement}, a list of these, or a text. Empty if there is none. */
    @FunctionalInterface
    interface Property {
        Optional<?> of(TreeEntry entry);
    }

    /**
     * Returns the properties for one answer, by their {@linkplain Multistatus#PREFIXES prefixed names}. This runs for
     * each listing, so it reads nothing until a property is asked for.
     */
    Map<String, Property> properties(TreeRequest request);
}
