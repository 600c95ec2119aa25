package apidrive.http.route;

import java.io.IOException;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.base.connection.UnconfirmedReads;
import apidrive.http.ProblemAnswers;
import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Answers a request that changes the directory only after a confirmed write, even if it found nothing to do. Otherwise
 * the repetition of a DELETE with an unknown outcome would get 204 or 404, and a failover could bring the file back.
 * Without a confirmation, the client gets 503 in the format of its protocol. See {@link UnconfirmedReads}.
 */
public final class ConfirmationFilter extends HttpFilter {
    private static final String CHUNK_BATCHES = "/api/drive/batch/";

    private final transient Database directory;
    private final transient ProtocolFilter protocols;

    public ConfirmationFilter(Database directory, ProtocolFilter protocols) {
        this.directory = directory;
        this.protocols = protocols;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (AuthHeaders.isSafe(request) || !mayChangeDirectory(protocols.route(request))) {
            chain.doFilter(request, response);
            return;
        }
        request.setAttribute(ProblemAnswers.CHANGES_DIRECTORY, true);
        Optional<RuntimeException> failure;
        try (UnconfirmedReads reads = UnconfirmedReads.track(directory)) {
            ConfirmedResponse confirmed = new ConfirmedResponse(response, reads);
            chain.doFilter(request, confirmed);
            failure = confirmed.finish();
        }
        if (failure.isPresent()) {
            if (response.isCommitted()) {
                throw new IOException("the end of an answer could not be confirmed", failure.get());
            }
            response.reset();
            protocols.refusal(failure.get(), request).write(response);
        }
    }

    /** The routes of chunks read the directory only to check credentials. */
    private static boolean mayChangeDirectory(Route route) {
        return !route.has(Route.Flag.IN_MEMORY) && !route.path().startsWith(CHUNK_BATCHES);
    }
}
