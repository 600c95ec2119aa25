package apidrive.app;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets a static field to the {@link TestNode}, or to the closed {@link TestNetwork} of three nodes, that the test
 * classes of a JVM use one after another. Both have the default settings.
 *
 * <p>A class creates its own accounts, under any names. Public data of earlier classes stays, so a class uses its own
 * paths and bytes there. It starts its own node if it needs settings, stops or damages the node, or counts what the
 * whole node has.
 */
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Shared {
}
