package apidrive.http;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

import apidrive.common.gate.Admission;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Releases what a route holds until its answer is written, such as a reader. The body of an answer cannot do that,
 * because it may never be written: HEAD has none, and a filter may fail or replace the answer.
 */
public final class RequestScope implements Filter {
    private static final ThreadLocal<Deque<Runnable>> RELEASES = new ThreadLocal<>();
    private static final String ADMISSION = "apidrive.admission";

    /** Returns the place of a request in the gate. */
    public static Admission admission(HttpServletRequest request) {
        return request.getAttribute(ADMISSION) instanceof Admission admission ? admission : Admission.NONE;
    }

    public static void setAdmission(HttpServletRequest request, Admission admission) {
        request.setAttribute(ADMISSION, admission);
    }

    /** Runs {@code release} when this thread's request ends, the latest first. It must not throw. */
    public static void onEnd(Runnable release) {
        RELEASES.get().push(release);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Deque<Runnable> releases = new ArrayDeque<>();
        RELEASES.set(releases);
        try {
            chain.doFilter(request, response);
        } finally {
            RELEASES.remove();
            releases.forEach(Runnable::run);
        }
    }
}
