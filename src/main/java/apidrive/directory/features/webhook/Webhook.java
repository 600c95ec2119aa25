package apidrive.directory.features.webhook;

import java.net.URI;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.directory.base.path.FilePath;

/**
 * A URL that gets the events of a folder.
 *
 * @param space           number of the space
 * @param folder          the path that it watches, whichever folder has that path
 * @param encryptedSecret signs the messages, once the master key has decrypted it
 * @param filters         an event is sent once if any of them matches
 * @param isStopped       whether the people who created or resumed it may no longer share in the space
 * @param cursor          the next event to send
 */
public record Webhook(UUID id, int space, FilePath folder, URI url, String encryptedSecret, List<EventFilter> filters,
        Instant createdAt, boolean isPaused, boolean isStopped, Cursor cursor, Progress progress) {
    /** The condition that the row {@code webhook} may send no names. */
    static final String IS_STOPPED = """
            ((SELECT bool_or(directory.may_share(account, space)) FROM directory.origin
               WHERE origin.webhook = webhook.id) IS FALSE)""";
    /** The position of the last row in the log of the row {@code webhook}. */
    static final String HEAD = "(SELECT COALESCE(max(position), 0) FROM directory.change WHERE space = webhook.space)";
    /** The query that {@link #of} reads, without its WHERE clause. */
    static final String SELECT = """
            SELECT (SELECT name FROM directory.space WHERE space = webhook.space) AS space_name,
                   %s AS is_stopped, %s + 1 - position AS behind,
                   (SELECT at FROM directory.change WHERE space = webhook.space AND position >= webhook.position
                     ORDER BY position LIMIT 1) AS behind_since, webhook.*
              FROM directory.webhook
            """.formatted(IS_STOPPED, HEAD);

    private static final String ARN = "arn:aws:sqs:::webhook-%s";

    /**
     * How the deliveries go.
     *
     * @param behind      the changes of the whole space that the webhook has not finished; some may have no event
     * @param behindSince when the first of them was made
     * @param missedAt    when the receiver was last told that events are missing
     * @param failures    failed attempts since the last delivery
     * @param retryAt     when the next attempt is due; empty if at once
     * @param error       why the attempt at {@code failedAt} failed; stays after a later delivery
     */
    public record Progress(long behind, Optional<Instant> behindSince, Optional<Instant> deliveredAt,
            Optional<Instant> missedAt, int failures, Optional<Instant> retryAt, Optional<Instant> failedAt,
            Optional<String> error) {
    }

    /** The name by which S3 clients refer to it. They accept only the names of queues, topics and functions. */
    public String arn() {
        return ARN.formatted(id);
    }

    static Webhook of(ResultSet row) throws SQLException {
        Progress progress = new Progress(row.getLong("behind"), time(row, "behind_since"), time(row, "delivered_at"),
                time(row, "missed_at"), row.getInt("failures"), time(row, "retry_at"), time(row, "failed_at"),
                Optional.ofNullable(row.getString("error")));
        return new Webhook(row.getObject("id", UUID.class), row.getInt("space"),
                FilePath.parse(row.getString("space_name"), row.getString("path")), URI.create(row.getString("url")),
                row.getString("secret"), EventFilter.parse(row.getString("filters")),
                Instants.instant(row, "created_at"), row.getBoolean("is_paused"), row.getBoolean("is_stopped"),
                new Cursor(row.getLong("epoch"), row.getLong("position"), row.getInt("event")), progress);
    }

    private static Optional<Instant> time(ResultSet row, String column) throws SQLException {
        return Instants.nullable(row, row.findColumn(column));
    }
}
