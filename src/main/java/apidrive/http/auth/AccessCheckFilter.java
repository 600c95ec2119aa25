package apidrive.http.auth;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

import apidrive.common.sql.Database;
import apidrive.directory.account.Audit;
import apidrive.object.owner.AccessCheckJob;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Cancels a long request within ten seconds after its session or credential was revoked, or the drive was closed to
 * strangers. Objects, blobs and chunks have no path whose rights a transfer could check again.
 */
public final class AccessCheckFilter extends HttpFilter {
    private static final String SENDER = "apidrive.watched-sender";

    /** Passes the sender to the thread of the job, which must not use the request. */
    private static final class Sender {
        private volatile Optional<Audit.Actor> actor = Optional.empty();
        private volatile BooleanSupplier admitsStrangers = () -> true;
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

    /** Declares that the request must end with public access, unless it has an actor. */
    static void watchPublic(HttpServletRequest request, BooleanSupplier admitsStrangers) {
        if (request.getAttribute(SENDER) instanceof Sender sender) {
            sender.admitsStrangers = admitsStrangers;
        }
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Sender sender = new Sender();
        request.setAttribute(SENDER, sender);
        AccessCheckJob.Watch watch = job.watch(() -> check(sender));
        try (watch) {
            chain.doFilter(request, response);
        }
    }

    private void check(Sender sender) {
        if (sender.actor.isPresent()) {
            directory.run(sender.actor.get()::requireAccess);
        } else if (!sender.admitsStrangers.getAsBoolean()) {
            throw UNAUTHENTICATED.because("this drive now needs a sign-in; send the request again with one");
        }
    }
}
