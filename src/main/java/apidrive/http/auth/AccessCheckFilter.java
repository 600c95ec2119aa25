package apidrive.http.auth;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

import apidrive.common.sql.Database;
import apidrive.http.RequestScope;
import apidrive.object.owner.AccessCheckJob;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Cancels a running request of any protocol within ten seconds after its session, credential or link has ended, or the
 * drive was closed to strangers.
 */
public final class AccessCheckFilter extends HttpFilter {
    private static final String SENDER = "apidrive.watched-sender";

    /** Passes the sender to the thread of the job, which must not use the request. */
    private static final class Sender {
        private volatile Optional<Database.Step> check = Optional.empty();
        private volatile BooleanSupplier admitsStrangers = () -> true;
    }

    private final transient AccessCheckJob job;
    private final transient Database directory;

    public AccessCheckFilter(AccessCheckJob job, Database directory) {
        this.job = job;
        this.directory = directory;
    }

    /** Declares that the request must end when this check of its sender throws UNAUTHENTICATED or LINK_NOT_FOUND. */
    public static void watch(HttpServletRequest request, Database.Step check) {
        if (request.getAttribute(SENDER) instanceof Sender sender) {
            sender.check = Optional.of(check);
        }
    }

    /** Declares that the request must end with public access, unless it has a check of its own. */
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
        AccessCheckJob.Watch watch = job.watch(RequestScope.admission(request), () -> check(sender));
        try (watch) {
            chain.doFilter(request, response);
        }
    }

    private void check(Sender sender) {
        if (sender.check.isPresent()) {
            directory.run(sender.check.get());
        } else if (!sender.admitsStrangers.getAsBoolean()) {
            throw UNAUTHENTICATED.because("this drive now needs a sign-in; send the request again with one");
        }
    }
}
