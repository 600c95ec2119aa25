package apidrive.http;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

import apidrive.common.batch.Bulkhead;
import apidrive.common.batch.Client;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;

/**
 * Releases what a route holds until its answer is written, such as a permit. The body of an answer cannot do that,
 * because it may never be written: HEAD has none, and a filter may fail or replace the answer.
 */
public final class RequestScope implements Filter {
    private static final ThreadLocal<Deque<Runnable>> RELEASES = new ThreadLocal<>();

    /** Takes a permit until this thread's request ends. Throws BUSY. */
    public static void hold(Bulkhead bulkhead) {
        onEnd(bulkhead.acquire()::close);
        Client.current().ifPresent(Client::notePermit);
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
            releases.forEach(Client::runWithoutTimeout);
        }
    }
}
