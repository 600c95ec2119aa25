package apidrive.legacy.dtfc;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;

import apidrive.api.admin.AuditedActions;
import apidrive.common.wire.Document;
import apidrive.common.wire.Durations;
import apidrive.common.wire.Format;
import apidrive.common.wire.Lifetime;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Deletes dtfc files that no application tracks any more. */
@Path("/api/admin/dtfc/purge")
@Produces(Format.JSON_TYPE)
public final class DtfcPurgeResource {
    private static final String DEFAULT_AGE = "P7D";

    private final Purge purge;
    private final AuditedActions actions;

    public DtfcPurgeResource(Purge purge, Audit audit) {
        this.purge = purge;
        this.actions = new AuditedActions(audit);
    }

    /**
     * Deletes untracked files that are older than {@code age}. The body lists the tracked hashes in ascending order.
     * Without {@code limit} this is a dry run, which only reports what would be deleted.
     */
    @POST
    public Document purge(InputStream tracked, @QueryParam("age") String age, @QueryParam("limit") String limit,
            @Context HttpServletRequest request) throws IOException {
        Duration minAge = age(age == null ? DEFAULT_AGE : age);
        if (limit == null) {
            return describe(purge.run(tracked, minAge, 0, AccessFilter.admin(request)));
        }
        int maxDeletes = parseLimit(limit);
        try {
            String subject = "at most " + maxDeletes + " older than " + minAge;
            return actions.call(AccessFilter.actor(request), "purge-dtfc", subject, () -> {
                try {
                    return describe(purge.run(tracked, minAge, maxDeletes, AccessFilter.admin(request)));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Document describe(Purge.Outcome outcome) {
        return new Document().with("Tracked", outcome.tracked()).with("Untracked", outcome.untracked())
                .with("Removed", outcome.removed()).with("First", outcome.first());
    }

    private static Duration age(String text) {
        return Durations.parse(text).filter(age -> age.compareTo(Lifetime.MAX) <= 0)
                .orElseThrow(() -> MALFORMED.because("age must be a duration such as " + Durations.EXAMPLES
                        + ", up to " + Lifetime.MAX.toDays() + " days"));
    }

    private static int parseLimit(String text) {
        if (!text.matches("\\d{1,6}")) {
            throw MALFORMED.because("limit must be a whole number up to " + Purge.MAX_DELETES);
        }
        return Integer.parseInt(text);
    }
}
