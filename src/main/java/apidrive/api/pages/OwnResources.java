package apidrive.api.pages;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** Opens files on the class path of the WAR, whose names may come from clients. */
final class OwnResources {
    private static final String JAR = "META-INF/maven/org.webjars.npm/%s/pom.properties";
    private static final String FILE = "META-INF/resources/webjars/%s/%s/%s";

    private OwnResources() {
    }

    /**
     * Opens a file; returns null if there is none. A module asks only its own class loader. A class loader would also
     * ask those of the JDK, which remember every name until the heap is full.
     */
    static InputStream open(String name) throws IOException {
        return OwnResources.class.getModule().getResourceAsStream(name);
    }

    /** Opens a file in a WebJar. The version is read from the jar, so only the pom has to name it. */
    static InputStream library(String name, String file) throws IOException {
        Properties jar = new Properties();
        try (InputStream in = open(JAR.formatted(name))) {
            jar.load(in);
        }
        return open(FILE.formatted(name, jar.getProperty("version"), file));
    }
}
