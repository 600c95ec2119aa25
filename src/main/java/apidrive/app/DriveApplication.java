package apidrive.app;

import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.glassfish.jersey.CommonProperties;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;
import org.glassfish.jersey.servlet.ServletProperties;

/** The JAX-RS application, built from the resources and providers that {@link Node} created. */
public final class DriveApplication extends ResourceConfig {
    /** Files of the webapp, which the container serves; every other path is a route. */
    private static final String STATIC_FILES = "/|/(index\\.html|style\\.css|favicon\\.svg)";

    /** The container already buffers responses, and flushed data must reach the client immediately. */
    private static final int UNBUFFERED = 0;

    private static final String SUBPATHS = "(/.*)?";

    /**
     * This logger warns about every resource that is registered as an instance, as all of ours are. The field keeps
     * the logger from being garbage collected, which would reset its level.
     */
    private static final Logger PROVIDERS = Logger.getLogger("org.glassfish.jersey.internal.inject.Providers");

    /** JAX-RS ignores {@code excludedPaths} and all paths below them, so that servlets can serve them. */
    public DriveApplication(Set<Object> resources, Set<String> excludedPaths) {
        PROVIDERS.setLevel(Level.SEVERE);
        registerInstances(resources);
        property(ServletProperties.FILTER_STATIC_CONTENT_REGEX, Stream.concat(Stream.of(STATIC_FILES),
                excludedPaths.stream().map(path -> Pattern.quote(path) + SUBPATHS)).collect(Collectors.joining("|")));
        property(ServerProperties.OUTBOUND_CONTENT_LENGTH_BUFFER, UNBUFFERED);
        property(ServerProperties.RESPONSE_SET_STATUS_OVER_SEND_ERROR, true);
        // Location stays relative, because the client may use TLS to a proxy.
        property(ServerProperties.LOCATION_HEADER_RELATIVE_URI_RESOLUTION_DISABLED, true);
        property(ServerProperties.WADL_FEATURE_DISABLE, true);
        property(CommonProperties.PROVIDER_DEFAULT_DISABLE, "ALL");
        property(ServerProperties.FEATURE_AUTO_DISCOVERY_DISABLE, true);
    }
}
