package apidrive.http.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check of Tomcat's private members, against the classes of Debian's package tomcat10. */
class ContainerIT {
    private static final String BUFFER = "org/apache/coyote/http11/Http11OutputBuffer.class";

    @TempDir
    private Path patches;

    @Test
    void tomcat_has_every_member_that_the_node_uses() throws IOException {
        try (URLClassLoader tomcat = tomcat()) {
            assertThat(TomcatInternals.faults(tomcat)).isEmpty();
        }
    }

    @Test
    void a_renamed_field_is_reported_with_its_effect() throws IOException {
        Files.createDirectories(patches.resolve(BUFFER).getParent());
        try (URLClassLoader tomcat = tomcat(); InputStream in = tomcat.getResourceAsStream(BUFFER)) {
            String renamed = new String(in.readAllBytes(), ISO_8859_1).replace("ackSent", "ackDone");
            Files.writeString(patches.resolve(BUFFER), renamed, ISO_8859_1);

            assertThat(TomcatInternals.faults(tomcat)).singleElement().asString().contains("ackSent", "boto3");
        }
    }

    private URLClassLoader tomcat() throws IOException {
        List<URL> urls = new ArrayList<>(List.of(patches.toUri().toURL()));
        for (String folder : List.of("lib", "bin")) {
            for (File jar : new File("/usr/share/tomcat10", folder).listFiles()) {
                urls.add(jar.toURI().toURL());
            }
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
