package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

class OwnResourcesTest {
    @Test
    void passes_no_name_to_the_class_loaders_above_the_war() throws Exception {
        List<String> asked = new ArrayList<>();
        ClassLoader parent = new ClassLoader(null) {
            @Override
            protected URL findResource(String name) {
                asked.add(name);
                return null;
            }
        };
        URL classes = OwnResources.class.getProtectionDomain().getCodeSource().getLocation();

        try (URLClassLoader war = new URLClassLoader(new URL[] {classes}, parent)) {
            Method open = war.loadClass(OwnResources.class.getName()).getDeclaredMethod("open", String.class);
            open.setAccessible(true);
            try (InputStream known = (InputStream) open.invoke(null, "apidrive/docs/page.html")) {
                assertThat(known).isNotEmpty();
            }
            assertThat(open.invoke(null, "apidrive/docs/invented.md")).isNull();
        }

        assertThat(asked).isEmpty();
    }
}
