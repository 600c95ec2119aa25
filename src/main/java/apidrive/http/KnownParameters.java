package apidrive.http;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;

/**
 * Refuses a request that changes something if it has a query parameter that its route does not know. Ignoring one
 * could turn {@code DELETE file?dry-run} into a deletion. Reads may have any, because proxies and mail programs add
 * some. For JAX-RS, the known ones are those of the method's {@link QueryParam} annotations.
 */
public final class KnownParameters implements DynamicFeature {
    /** Throws MALFORMED if the request is not a read, and has another parameter than these. */
    public static void require(HttpServletRequest request, String... known) {
        if (request.getQueryString() != null && !AuthHeaders.isSafe(request)) {
            require(FileUrl.query(request).keySet(), List.of(known));
        }
    }

    @Override
    public void configure(ResourceInfo resource, FeatureContext context) {
        List<String> known = Stream.of(resource.getResourceMethod().getParameters())
                .map(parameter -> parameter.getAnnotation(QueryParam.class)).filter(Objects::nonNull)
                .map(QueryParam::value).toList();
        context.register((ContainerRequestFilter) request -> {
            if (!AuthHeaders.SAFE.contains(request.getMethod())) {
                require(request.getUriInfo().getQueryParameters().keySet(), known);
            }
        });
    }

    private static void require(Set<String> sent, List<String> known) {
        for (String name : sent) {
            if (!known.contains(name)) {
                throw MALFORMED.because("nothing was changed, because the parameter '" + name + "' is unknown here; "
                        + "this request takes " + (known.isEmpty() ? "none" : "only " + String.join(", ", known)));
            }
        }
    }
}
