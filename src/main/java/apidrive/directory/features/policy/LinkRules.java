package apidrive.directory.features.policy;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;

/**
 * What administrators demand of links. The methods throw FORBIDDEN for a link that does not meet it.
 *
 * @param maxDays how far in the future the end of a link can lie, 1 to 100,000 days; empty if a link needs no end
 * @param groups  the only groups whose members may own links; absent if all accounts may. The directory applies this
 *                at each use of a link, in its function {@code may_link}
 */
public record LinkRules(boolean needsPassword, Optional<Integer> maxDays, Optional<List<UUID>> groups) {
    public static final LinkRules NONE = new LinkRules(false, Optional.empty(), Optional.empty());

    /** Apps and pages send the end of a day in some time zone, which can be this much later than they mean. */
    private static final Duration ROUNDING = Duration.ofHours(38);
    private static final String READ = "SELECT links_need_password, max_link_days, link_groups FROM directory.policy";

    /** Reads the rules from the directory, because the copy on a node can be a second old. */
    public static LinkRules read(Connection connection) throws SQLException {
        return Sql.first(connection, READ, LinkRules::of).orElseThrow();
    }

    static LinkRules of(ResultSet row) throws SQLException {
        return new LinkRules(row.getBoolean("links_need_password"),
                Optional.ofNullable(row.getObject("max_link_days", Integer.class)),
                row.getArray("link_groups") == null ? Optional.empty()
                        : Optional.of(Sql.list(row, "link_groups", UUID.class)));
    }

    /** Checks a new link, and returns its end. One without an end gets the latest that is allowed. */
    public Optional<Instant> admit(boolean hasPassword, Optional<Instant> end, Instant now) {
        checkPassword(hasPassword);
        return checkEnd(end.or(() -> latest(now)), now);
    }

    public void checkPassword(boolean hasPassword) {
        if (needsPassword && !hasPassword) {
            throw FORBIDDEN.because("the administrator demands a password for each link")
                    .withReason("link-needs-password");
        }
    }

    /** Returns the end, moved back to the latest that is allowed if it is only rounded up to the end of a day. */
    public Optional<Instant> checkEnd(Optional<Instant> end, Instant now) {
        if (maxDays.isEmpty()) {
            return end;
        }
        Instant latest = latest(now).orElseThrow();
        if (end.isEmpty() || end.get().isAfter(latest.plus(ROUNDING))) {
            throw FORBIDDEN.because("the administrator demands that each link ends within " + maxDays.get()
                    + (maxDays.get() == 1 ? " day" : " days")).withReason("link-ends-too-late", maxDays.get());
        }
        return end.get().isAfter(latest) ? Optional.of(latest) : end;
    }

    /** Adds the members of the API for the password and the end to a document, and returns it. */
    public Document addTo(Document document) {
        return document.with(DrivePolicy.LINKS_NEED_PASSWORD, needsPassword)
                .with(DrivePolicy.MAX_LINK_DAYS, maxDays.orElse(null));
    }

    private Optional<Instant> latest(Instant now) {
        return maxDays.map(days -> now.plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS));
    }
}
