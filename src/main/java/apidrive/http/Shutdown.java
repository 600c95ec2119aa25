package apidrive.http;

import jakarta.servlet.ServletContext;

/**
 * Tells requests that only wait that the server wants to stop. A container lets running requests finish before it
 * notifies the application, so they would delay each stop. Only {@code serve} announces its stop.
 */
public record Shutdown(ServletContext context) {
    /** The attribute of the context that {@code serve} sets before it waits for the running requests. */
    private static final String ATTRIBUTE = "apidrive.stopping";

    public boolean hasBegun() {
        return context.getAttribute(ATTRIBUTE) != null;
    }
}
