package apidrive.postgres.database;

import java.io.IOException;

import apidrive.cluster.membership.DuplicateNodeDetector;
import apidrive.common.job.Activity;
import apidrive.http.RequestPath;
import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Wakes the jobs for each request that may change something, long before {@link ChangeWatchJob} could notice it. */
public final class ChangeWatchFilter extends HttpFilter {
    private final transient Activity activity;

    public ChangeWatchFilter(Activity activity) {
        this.activity = activity;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (AuthHeaders.isSafe(request) || RequestPath.of(request).equals(DuplicateNodeDetector.PATH)) {
            chain.doFilter(request, response);
            return;
        }
        activity.recordChange();
        try {
            chain.doFilter(request, response);
        } finally {
            activity.recordChange();  // the node may have become idle during a slow request
        }
    }
}
