package apidrive.api.pages;

import java.io.IOException;
import java.io.InputStream;

/** Opens files on the class path of the WAR, whose names may come from clients. */
final class OwnResources {
    private OwnResources() {
    }

    /**
     * Opens a file; returns null if there is none. A module asks only its own class loader. A class loader would also
     * ask those of the JDK, which remember every name until the heap is full.
     */
    static InputStream open(String name) throws IOException {
        return OwnResources.class.getModule().getResourceAsStream(name);
    }
}
