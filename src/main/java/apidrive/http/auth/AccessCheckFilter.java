package apidrive.http.auth;

import java.io.IOException;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.account.Audit;
import apidrive.object.owner.AccessCheckJob;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Cancels a long request within ten seconds after its session or credential has ended. Objects, blobs and chunks have
 * no path whose rights a transfer could check again.
 */
public final class AccessCheckFilter extends HttpFilter {
    private static final String SENDER = "apidrive.watched-sender";

    /** Passes the actor to the thread of the job, which must not use the request. */
    private static final class Sender {
        private volatile Optional<Audit.Actor> actor = Optional.empty();
    }

    private final transient AccessCheckJob job;
    private final transient Database directory;

    public AccessCheckFilter(AccessCheckJob job, Database directory) {
        this.job = job;
        this.directory = directory;
    }

    /** Declares that the request must end with the access of this actor. */
    static void watch(HttpServletRequest request, Audit.Actor actor) {
        if (request.getAttribute(SENDER) instanceof Sender sender) {
            sender.actor = Optional.of(actor);
        }
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Sender sender = new Sender();
        request.setAttribute(SENDER, sender);
        AccessCheckJob.Watch watch =
                job.watch(() -> sender.actor.ifPresent(actor -> directory.run(actor::requireAccess)));
        try (watch) {
            chain.doFilter(request, response);
        }
    }
}
