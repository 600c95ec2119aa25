package apidrive.http.limit;

import java.util.Map;
import java.util.Optional;

import apidrive.common.owner.Owner;
import apidrive.drive.upload.UploadLimit;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;

/**
 * Counts the chunks that a client without an account stores against the quota of its address, and reports the
 * remainder in the RateLimit headers (draft-ietf-httpapi-ratelimit-headers-10).
 */
public final class UploadRateLimit implements ContainerResponseFilter {
    private static final String ALLOWANCE = "apidrive.allowance";

    @Context
    private HttpServletRequest servletRequest;

    private final ClientAddresses addresses;
    private final UploadQuota quota;

    public UploadRateLimit(ClientAddresses addresses, UploadQuota quota) {
        this.addresses = addresses;
        this.quota = quota;
    }

    /** Returns the limit of a request that stores in the name of {@code owner}. Only a stranger has one. */
    public UploadLimit of(HttpServletRequest request, Owner owner) {
        return !owner.isStranger() ? UploadLimit.NONE : new UploadLimit(chunks -> requireRemaining(request, chunks),
                () -> consume(request, 1).ifPresent(Allowance::require));
    }

    /** Throws RATE_LIMITED if the client's remaining quota is less than {@code chunks}; consumes none of it. */
    private void requireRemaining(HttpServletRequest request, long chunks) {
        consume(request, 0).filter(left -> left.remaining() < chunks).ifPresent(left ->
                new Allowance(false, left.limit(), left.remaining(), left.period(), left.reset()).require());
    }

    private Optional<Allowance> consume(HttpServletRequest request, int chunks) {
        Optional<Allowance> allowance = quota.tryAcquire(ClientAddressResolver.client(addresses, request), chunks);
        allowance.ifPresent(left -> request.setAttribute(ALLOWANCE, left));
        return allowance;
    }

    /** Returns the RateLimit headers; empty if no quota applied to the request. */
    public static Map<String, String> fields(HttpServletRequest request) {
        if (!(request.getAttribute(ALLOWANCE) instanceof Allowance left)) {
            return Map.of();
        }
        return Map.of(
                "RateLimit-Policy", "\"chunks\";q=" + left.limit() + ";w=" + Math.max(1, left.period().toSeconds()),
                "RateLimit", "\"chunks\";r=" + left.remaining() + ";t=" + left.resetSeconds());
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        fields(servletRequest).forEach(response.getHeaders()::putSingle);
    }
}
