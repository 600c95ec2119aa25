package apidrive.directory.features.webhook;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import com.google.common.collect.Comparators;

/**
 * Passes the messages of webhooks to their receivers, in order and at least once: the cursor moves only after a
 * receiver has accepted a message. Only one thread of one node may deliver for a webhook at a time. Thread-safe.
 */
public final class Deliveries {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(15);  // a repaired receiver waits at most this long
    private static final int MAX_DOUBLINGS = 20;

    private static final String IS_ACTIVE = "NOT is_paused AND NOT " + Webhook.IS_STOPPED;
    private static final String IS_DUE = """
            %s AND (retry_at IS NULL OR retry_at <= ?)
               AND (position <= %s OR epoch <> (SELECT epoch FROM directory.identity))"""
            .formatted(IS_ACTIVE, Webhook.HEAD);
    private static final String DUE = "SELECT id FROM directory.webhook WHERE " + IS_DUE;
    private static final String FIND = Webhook.SELECT + "WHERE id = ? AND " + IS_DUE;
    private static final String ADVANCE = """
            UPDATE directory.webhook
               SET epoch = ?, position = ?, event = ?, failures = 0, retry_at = NULL,
                   delivered_at = COALESCE(?::timestamptz, delivered_at),
                   missed_at = COALESCE(?::timestamptz, missed_at)
             WHERE id = ? RETURNING
            """ + IS_ACTIVE;
    private static final String FAIL =
            "UPDATE directory.webhook SET failures = ?, failed_at = ?, retry_at = ?, error = ? WHERE id = ?";

    /** Sends messages. */
    @FunctionalInterface
    public interface Sender {
        /** Returns why the receiver has not accepted the message; empty if it has. */
        Optional<String> send(Webhook webhook, Message message);
    }

    private record Pending(Webhook webhook, WatchedLog.Batch batch) {
    }

    private final Database database;
    private final InstantSource clock;

    public Deliveries(Database database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    /** Returns the webhooks that may have something to send now. */
    public List<UUID> due(Instant now) {
        return database.inSnapshot(connection -> Sql.rows(connection, DUE, Sql::uuid, now));
    }

    /**
     * Sends the next messages of a webhook, at most 200. Stops at the first failure, and as soon as the webhook is
     * paused, stopped or deleted. Returns whether it may have more to send now.
     */
    public boolean deliver(UUID id, Sender sender) {
        Optional<Pending> pending = read(id, clock.instant());
        if (pending.isEmpty()) {
            return false;
        }
        Webhook webhook = pending.get().webhook();
        int failures = webhook.progress().failures();
        for (Message message : pending.get().batch().messages()) {
            Optional<String> error = sender.send(webhook, message);
            Instant now = clock.instant();
            if (error.isPresent()) {
                database.update(FAIL, failures + 1, now, now.plus(pause(failures)), error.get(), id);
                return false;
            }
            failures = 0;
            if (!advance(id, message.after(), now, message.isNotice() ? now : null)) {
                return false;
            }
        }
        return advance(id, pending.get().batch().end(), null, null);
    }

    private Optional<Pending> read(UUID id, Instant now) {
        return database.inSnapshot(connection -> {
            Optional<Webhook> due = Sql.first(connection, FIND, Webhook::of, id, now);
            return due.isEmpty() ? Optional.empty()
                    : Optional.of(new Pending(due.get(), new WatchedLog(connection, due.get()).next(now)));
        });
    }

    /** Returns whether the webhook is still active. A time that is null keeps its old value. */
    private boolean advance(UUID id, Cursor to, Instant deliveredAt, Instant missedAt) {
        return database.first(ADVANCE, row -> row.getBoolean(1), to.epoch(), to.position(), to.event(), deliveredAt,
                missedAt, id).orElse(false);
    }

    private static Duration pause(int earlierFailures) {
        return Comparators.min(FIRST_PAUSE.multipliedBy(1L << Math.min(earlierFailures, MAX_DOUBLINGS)), MAX_PAUSE);
    }
}
