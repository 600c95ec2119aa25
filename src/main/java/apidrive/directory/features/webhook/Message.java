package apidrive.directory.features.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Document;

/**
 * The body of one request to a receiver. Events have the structure 2.1 of Amazon's "Event message structure". Each
 * message has one record, as there, because many receivers read only the first.
 *
 * @param id       the same for each attempt
 * @param after    the webhook's cursor once the receiver has accepted the message
 * @param isNotice whether it says that events are missing
 */
public record Message(UUID id, Document body, Cursor after, boolean isNotice) {
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

    /**
     * What has happened to a file.
     *
     * @param name such as {@code ObjectCreated:Put}
     * @param path below the space
     * @param size empty for a removal, like {@code entityTag}
     */
    record FileEvent(String name, Instant at, String actor, String path, Optional<String> versionId,
            Optional<Long> size, Optional<String> entityTag) {
    }

    /** Returns S3's test message, which has no place in the log. */
    public static Message test(Webhook webhook, Instant now) {
        return new Message(UUID.randomUUID(), notice(webhook, "s3:TestEvent", now, webhook.folder().toString()),
                webhook.cursor(), false);
    }

    static Message of(Webhook webhook, EventFilter filter, FileEvent event, Cursor place) {
        String bucket = bucket(event.path());
        Document object = new Document().with("key", key(event.path()));
        event.size().ifPresent(size -> object.with("size", size));
        event.entityTag().ifPresent(tag -> object.with("eTag", tag));
        event.versionId().ifPresent(id -> object.with("versionId", id));
        Document s3 = new Document().with("s3SchemaVersion", "1.0")
                .with("configurationId", filter.id().isEmpty() ? webhook.id().toString() : filter.id())
                .with("bucket", new Document().with("name", bucket)
                        .with("ownerIdentity", principal(webhook.folder().space()))
                        .with("arn", "arn:aws:s3:::" + bucket))
                .with("object", object.with("sequencer", place.sequencer()));
        Document record = new Document().with("eventVersion", "2.1").with("eventSource", "aws:s3")
                .with("awsRegion", "us-east-1").with("eventTime", TIME.format(event.at()))
                .with("eventName", event.name()).with("userIdentity", principal(event.actor())).with("s3", s3);
        return new Message(id(webhook, place, event.at()), new Document().with("Records", List.of(record)),
                place.next(), false);
    }

    /** Returns the notice that events are missing for the files in {@code folder}, which is below the space. */
    static Message missed(Webhook webhook, String reason, String folder, Instant at, Cursor after) {
        return new Message(id(webhook, after, reason),
                notice(webhook, "apidrive:EventsMissed", at, folder).with("Reason", reason), after, true);
    }

    private static Document notice(Webhook webhook, String name, Instant at, String folder) {
        return new Document().with("Records", List.of()).with("Service", "API Drive").with("Event", name)
                .with("Time", TIME.format(at)).with("Space", webhook.folder().space()).with("Bucket", bucket(folder))
                .with("Prefix", key(folder));
    }

    /** After a failover that has lost changes, another event can have the same place, but not the same time. */
    private static UUID id(Webhook webhook, Cursor place, Object distinction) {
        return UUID.nameUUIDFromBytes((webhook.id() + place.sequencer() + distinction).getBytes(UTF_8));
    }

    private static Document principal(String name) {
        return new Document().with("principalId", name);
    }

    /** Empty for a file in the top folder. */
    private static String bucket(String path) {
        return path.substring(0, Math.max(0, path.indexOf('/')));
    }

    /** Like Amazon, encodes it as a value in a form, but keeps the slashes. */
    private static String key(String path) {
        return URLEncoder.encode(path.substring(path.indexOf('/') + 1), UTF_8).replace("%2F", "/");
    }
}
