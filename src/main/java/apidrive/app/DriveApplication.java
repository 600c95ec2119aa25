package apidrive.app;

import java.io.IOException;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

import apidrive.http.StreamWriter;
import com.google.common.base.Throwables;
import org.glassfish.jersey.CommonProperties;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;

/** The JAX-RS application, built from the resources and providers that {@link Node} created. */
public final class DriveApplication extends ResourceConfig {
    /** The container already buffers responses, and flushed data must reach the client immediately. */
    private static final int UNBUFFERED = 0;

    /**
     * This logger warns about every resource that is registered as an instance, as all of ours are. The field keeps
     * the logger from being garbage collected, which would reset its level.
     */
    private static final Logger PROVIDERS = Logger.getLogger("org.glassfish.jersey.internal.inject.Providers");
    /** This logger writes a stack trace whenever a client leaves before the end of an answer. */
    private static final Logger ANSWERS = Logger.getLogger("org.glassfish.jersey.server.ServerRuntime$Responder");

    public DriveApplication(Set<Object> resources) {
        PROVIDERS.setLevel(Level.SEVERE);
        ANSWERS.setFilter(line -> line.getThrown() == null
                || Throwables.getCausalChain(line.getThrown()).stream().noneMatch(IOException.class::isInstance));
        registerInstances(resources);
        register(new StreamWriter());
        property(ServerProperties.OUTBOUND_CONTENT_LENGTH_BUFFER, UNBUFFERED);
        property(ServerProperties.RESPONSE_SET_STATUS_OVER_SEND_ERROR, true);
        // Location stays relative, because the client may use TLS to a proxy.
        property(ServerProperties.LOCATION_HEADER_RELATIVE_URI_RESOLUTION_DISABLED, true);
        property(ServerProperties.WADL_FEATURE_DISABLE, true);
        property(CommonProperties.PROVIDER_DEFAULT_DISABLE, "ALL");
        property(ServerProperties.FEATURE_AUTO_DISCOVERY_DISABLE, true);
    }

    /** Removes the filter from Jersey's logger, which Tomcat keeps after the application has stopped. */
    static void removeLogFilter() {
        ANSWERS.setFilter(null);
    }
}
