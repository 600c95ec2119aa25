package apidrive.directory.people.review;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.origin.OriginKind;

/**
 * A grant in a review.
 *
 * @param number  of its origin
 * @param target  id of the grant
 * @param name    of the credential, account, provider, store, application or bucket; empty for other grants
 * @param space   name of its space, or of the group of a membership
 * @param details what else identifies the grant; no secret
 */
public record ReviewItem(long number, OriginKind kind, UUID target, Optional<String> name, Optional<String> space,
        Document details, Creation creation) {
    /**
     * The query that {@link #of} reads, up to the end of its WHERE clause. It leaves out grants that have been
     * removed. Its parameters are whether the reader is an administrator, and the reader's account, twice: other
     * people see only the grants of their own account, and of the spaces in which they may share.
     */
    static final String SELECT = """
            SELECT number, origin.kind, target, space.name AS space_name, credential_kind, credential_name,
                   directory.present_name(origin.account, actor, origin.created_at) AS actor,
                   host(client) AS address, origin.created_at,
                   COALESCE(store.name, application.name, token.name, provider.name,
                            person.name COLLATE "default", left(bucket.key, -1) COLLATE "default") AS name,
                   jsonb_strip_nulls(jsonb_build_object(
                       'Kind', COALESCE(store.kind, provider.kind, CASE
                            WHEN token.is_device THEN 'device'
                            WHEN token.account IS NOT NULL AND token.kind = 'link' THEN 'password-link'
                            WHEN token.account IS NULL AND NOT token.administers THEN 'writer' ELSE token.kind END),
                       'Account', (SELECT name FROM directory.account WHERE account = token.account),
                       'AccountCreatedAt', CASE origin.kind WHEN 'account' THEN person.created_at END,
                       'Email', CASE origin.kind WHEN 'email' THEN person.email END,
                       'Role', (SELECT role FROM directory.membership
                                 WHERE member = origin.person AND group_id = space.account),
                       'Url', left(COALESCE(store.settings ->> 'Url', provider.settings ->> 'Url', webhook.url), 300),
                       'Path', webhook.path, 'Bucket', store.settings ->> 'Bucket', 'AllowsSignIn', allows_sign_in,
                       'Issuer', provider.issuer, 'RedirectUris', application.redirect_uris,
                       'Location', (SELECT location FROM directory.storage_policy
                                     WHERE space = origin.space AND origin.kind = 'storage-policy'),
                       'Mode', bucket.default_lock_mode, 'Days', bucket.default_lock_days,
                       'Server', join_token.used_by))::text AS details
              FROM directory.origin
              LEFT JOIN directory.space ON space.space = origin.space
              LEFT JOIN directory.store ON store.store = origin.store
              LEFT JOIN directory.provider ON provider.id = target
              LEFT JOIN directory.webhook ON webhook.id = origin.webhook
              LEFT JOIN directory.application ON application.id = origin.application
              LEFT JOIN directory.credential AS token ON token.id = origin.token
              LEFT JOIN directory.account AS person ON person.account = target
              LEFT JOIN directory.join_token ON join_token.id = target
              LEFT JOIN directory.entry AS bucket ON bucket.space = origin.space AND bucket.entry = CASE origin.kind
                   WHEN 'lifecycle' THEN (SELECT bucket FROM directory.lifecycle WHERE id = target)
                   WHEN 'object-lock' THEN ('x' || right(replace(target::text, '-', ''), 16))::bit(64)::bigint END
             WHERE CASE origin.kind WHEN 'account' THEN person.account IS NOT NULL AND person.locked_at IS NULL
                                    WHEN 'credential' THEN token.ends_at IS NULL OR token.ends_at > now()
                                    WHEN 'join-token' THEN used_by IS NOT NULL OR join_token.ends_at > now()
                                    WHEN 'store' THEN NOT store.is_draining
                                    WHEN 'provider' THEN NOT provider.is_off
                                    WHEN 'object-lock' THEN bucket.has_object_lock ELSE true END
               AND (? OR ?::uuid IN (token.account, application.owner, origin.person)
                    OR directory.may_share(?::uuid, origin.space))
            """;

    /**
     * When and how a grant was made or changed.
     *
     * @param actor          name of the account, token or link
     * @param credentialKind a {@link apidrive.directory.people.credential.Credential.Kind}, password, provider, or
     * none
     * @param client         the client's address; empty for a job
     */
    public record Creation(Instant at, String actor, String credentialKind, String credentialName,
            Optional<String> client) {
    }

    static ReviewItem of(ResultSet row) throws SQLException {
        Creation creation = new Creation(Instants.instant(row, "created_at"), row.getString("actor"),
                row.getString("credential_kind"), row.getString("credential_name"),
                Optional.ofNullable(row.getString("address")));
        return new ReviewItem(row.getLong("number"), OriginKind.parse(row.getString("kind")),
                row.getObject("target", UUID.class), Optional.ofNullable(row.getString("name")),
                Optional.ofNullable(row.getString("space_name")),
                Format.parseJson(row.getString("details")), creation);
    }
}
