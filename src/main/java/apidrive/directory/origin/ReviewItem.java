package apidrive.directory.origin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * A thing that waits for a review.
 *
 * @param target  id of the thing
 * @param name    of the store, application, token, account or bucket; empty for other things
 * @param space   name of its space, or of the group of a membership
 * @param details what else identifies the thing, and the values that keeping it restores
 */
public record ReviewItem(long number, OriginKind kind, UUID target, Optional<String> name, Optional<String> space,
        Document details, Creation creation, boolean isSuspended) {
    /** The query that {@link #of} reads, without its WHERE clause. */
    static final String SELECT = """
            SELECT number, origin.kind, target, space.name AS space_name, actor, credential_kind, credential_name,
                   host(client) AS address, origin.created_at,
                   origin.kind = 'administrator' AND NOT person.is_administrator AS is_demoted,
                   provider.is_suspended IS FALSE AS is_working_provider,
                   COALESCE(store.name, application.name, token.name, provider.name,
                            person.name COLLATE "default", rules.folder COLLATE "default") AS name,
                   (saved || jsonb_strip_nulls(jsonb_build_object(
                       'Kind', COALESCE(store.kind, CASE WHEN token.account IS NOT NULL THEN 'password-link'
                                                         WHEN NOT token.administers THEN 'writer' ELSE token.kind END),
                       'Url', left(COALESCE(store.settings ->> 'Url', webhook.url, provider.settings ->> 'Url'), 300),
                       'Path', webhook.path, 'Bucket', store.settings ->> 'Bucket',
                       'Issuer', provider.issuer, 'RedirectUris', application.redirect_uris,
                       'RuleCount', rules.count, 'Rules', rules.first,
                       'Buckets', (SELECT jsonb_agg(bucket) FROM (
                            SELECT left(key, -1) AS "Name", default_lock_mode AS "Mode", default_lock_days AS "Days"
                              FROM directory.entry
                             WHERE space = origin.space AND has_object_lock AND origin.kind = 'object-lock'
                             ORDER BY default_lock_days DESC NULLS LAST, key LIMIT 10) AS bucket),
                       'Server', (SELECT used_by FROM directory.join_token WHERE id = target))))::text AS details
              FROM directory.origin
              LEFT JOIN directory.space ON space.space = origin.space
              LEFT JOIN directory.store ON store.store = origin.store
              LEFT JOIN directory.provider ON provider.id = origin.provider
              LEFT JOIN directory.webhook ON webhook.id = origin.webhook
              LEFT JOIN directory.application ON application.id = origin.application
              LEFT JOIN directory.credential AS token ON token.id = origin.token
              LEFT JOIN directory.account AS person ON person.account = origin.person
              LEFT JOIN LATERAL (
                   SELECT (SELECT left(key, -1) FROM directory.entry
                            WHERE space = lifecycle.space AND entry = lifecycle.bucket) AS folder, count(*),
                          jsonb_agg(jsonb_build_object('Prefix', left(prefix, 100), 'Days', days,
                              'Date', (date AT TIME ZONE 'UTC')::date, 'NoncurrentDays', noncurrent_days,
                              'KeptVersions', kept_versions, 'IsEnabled', is_enabled,
                              'HasTagsOrSizes', tags <> '{}' OR COALESCE(larger_than, smaller_than) IS NOT NULL)
                              ORDER BY rule.number)
                              FILTER (WHERE rule.number < 10) AS first
                     FROM directory.lifecycle JOIN directory.lifecycle_rule AS rule USING (space, bucket)
                    WHERE lifecycle.id = origin.lifecycle GROUP BY lifecycle.space, lifecycle.bucket) AS rules ON true
            """;

    /**
     * When and how a thing was set up or last changed.
     *
     * @param actor          name of the account, token or link
     * @param credentialKind a {@link apidrive.directory.account.Credential.Kind}, password, provider, or new-account
     * @param client         the client's address
     */
    public record Creation(Instant at, String actor, String credentialKind, String credentialName, String client) {
    }

    static ReviewItem of(ResultSet row) throws SQLException {
        Creation creation = new Creation(Instants.instant(row, "created_at"), row.getString("actor"),
                row.getString("credential_kind"), row.getString("credential_name"), row.getString("address"));
        OriginKind kind = OriginKind.parse(row.getString("kind"));
        return new ReviewItem(row.getLong("number"), kind,
                row.getObject("target", UUID.class), Optional.ofNullable(row.getString("name")),
                Optional.ofNullable(row.getString("space_name")),
                Format.JSON.readDocument(row.getString("details").getBytes(UTF_8)), creation,
                kind.isSuspendable() && !row.getBoolean("is_working_provider") || row.getBoolean("is_demoted"));
    }
}
