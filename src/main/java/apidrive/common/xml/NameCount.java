package apidrive.common.xml;

import java.util.HashSet;
import java.util.Set;

/** Limits the different names in one document, because the JDK's parser keeps 100 bytes for each. Not thread-safe. */
public final class NameCount {
    private static final int MAX_NAMES = 1_000;

    private final Set<String> names = new HashSet<>();

    /** Counts the name of an element, an attribute or a processing instruction. Throws {@link MalformedXml}. */
    public void add(String name) {
        if (names.add(name) && names.size() > MAX_NAMES) {
            throw new MalformedXml("A document has at most " + MAX_NAMES + " different names.");
        }
    }
}
