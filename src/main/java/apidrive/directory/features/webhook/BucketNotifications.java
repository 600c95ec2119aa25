package apidrive.directory.features.webhook;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.lookup.Bucket;

/**
 * The filters of the webhooks that watch exactly one bucket, which S3 calls its notification configuration. An access
 * key may set them, because it neither chooses nor learns an address. The caller must be the owner of the space or a
 * member, with a key that is not limited. Methods throw BUCKET_NOT_FOUND, NOT_FOUND and FORBIDDEN. Thread-safe.
 */
public final class BucketNotifications {
    private final Database database;

    public BucketNotifications(Database database) {
        this.database = database;
    }

    /** Returns the webhooks of a bucket, the oldest first. */
    public List<Webhook> get(String space, String bucket, Caller caller) {
        return database.inSnapshot(connection -> find(connection, space, bucket, caller));
    }

    /**
     * Replaces all filters. A webhook that {@code filtersByArn} lacks stays, without filters. Throws MALFORMED for an
     * unknown ARN, BUSY and NO_FREE_SLOT.
     */
    public void set(String space, String bucket, Map<String, List<EventFilter>> filtersByArn, Caller caller) {
        database.run(connection -> {
            List<Webhook> webhooks = find(connection, space, bucket, caller);
            if (!webhooks.stream().map(Webhook::arn).toList().containsAll(filtersByArn.keySet())) {
                throw MALFORMED.because("a queue must be the ARN of a webhook of this bucket; add one on your account "
                        + "page, or with: apidrive webhook add drive:/" + bucket + " URL --events none");
            }
            for (Webhook webhook : webhooks) {
                List<EventFilter> filters = filtersByArn.getOrDefault(webhook.arn(), List.of());
                if (!filters.equals(webhook.filters())) {
                    Webhooks.update(connection, webhook, Optional.empty(), Optional.of(filters), caller);
                }
            }
        });
    }

    private static List<Webhook> find(Connection connection, String space, String bucket, Caller caller)
            throws SQLException {
        caller.limit().requireNone();
        Bucket.require(connection, space, bucket, caller, Right.CHANGE);
        return Webhooks.ofSpace(connection, Roles.managedSpace(connection, space, caller)).stream()
                .filter(webhook -> webhook.folder().equals(Bucket.path(space, bucket))).toList();
    }
}
