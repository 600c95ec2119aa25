package apidrive.app;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Sets a static {@link TestNode} field to the node with default settings that all classes of a JVM share. Each class
 * uses its own accounts, paths and bytes. A class starts its own node if it needs settings, damages data, or counts
 * or lists what the whole node has.
 */
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SharedNode.Injector.class)
public @interface SharedNode {
    /** Starts the node for the first class that needs it. JUnit closes it after the last class. */
    final class Injector implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) throws IllegalAccessException {
            TestNode node = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(TestNode.class, key -> TestNode.start(), TestNode.class);
            for (Field field : AnnotationSupport.findAnnotatedFields(context.getRequiredTestClass(),
                    SharedNode.class)) {
                field.setAccessible(true);
                field.set(null, node);
            }
        }
    }
}
