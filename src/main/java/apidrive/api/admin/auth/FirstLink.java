package apidrive.api.admin.auth;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.job.Job;
import apidrive.common.sql.Sql;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.identity.Audit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a link to the admin page, once in the life of a drive, as soon as the directory answers. */
public final class FirstLink implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(FirstLink.class);
    private static final Audit.Actor ACTOR = new Audit.Actor("first start", null);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration REST = Duration.ofDays(1);
    /** Nodes that start together take turns. */
    private static final String LOCK = "SELECT FROM directory.identity FOR NO KEY UPDATE";
    private static final String WAS_MADE =
            "SELECT FROM directory.audit WHERE actor = ? AND action = 'create-link' ORDER BY number LIMIT 1";

    private final DirectoryConnection directory;
    private final URI url;
    private volatile boolean isDone;

    /** {@code url} is the URL of this node. */
    public FirstLink(DirectoryConnection directory, URI url) {
        this.directory = directory;
        this.url = url;
    }

    @Override
    public String name() {
        return "first-link";
    }

    @Override
    public String description() {
        return "Writes a link to the admin page into the log if the drive is new";
    }

    /** Whether this node has found or made the drive's first link. */
    public boolean isDone() {
        return isDone;
    }

    @Override
    public Duration step(Instant now) {
        if (!isDone && directory.isUp()) {
            directory.database().inTransaction(connection -> createOnce(connection, now)).ifPresent(link -> LOG.info(
                    "the admin page opens once, within {} hours, at {} ; 'apidrive admin-link' makes another link",
                    AdminLink.LIFETIME.toHours(), link));
            isDone = true;
        }
        return isDone ? REST : POLL;
    }

    private Optional<String> createOnce(Connection connection, Instant now) throws SQLException {
        Sql.first(connection, LOCK, _ -> true);
        return Sql.exists(connection, WAS_MADE, ACTOR.name()) ? Optional.empty()
                : Optional.of(AdminLink.create(connection, url, ACTOR.name(), ACTOR, now.plus(AdminLink.LIFETIME)));
    }
}
