package apidrive.directory.base.origin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.directory.features.share.Share;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The upgrade of a directory in which a password reset of 1.0.0-rc.1 has suspended Ada's grants. */
class UpgradeOfSuspendedTest {
    private static final String ROWS = """
            SET LOCAL search_path = directory;
            INSERT INTO account (account, name, display_name, is_group, is_administrator)
            VALUES (:id, 'ada', 'Ada', false, false);
            INSERT INTO space (name, account) VALUES ('ada', :id);
            INSERT INTO entry (space, key, stored_at) SELECT space, '/', now() FROM space WHERE name = 'ada';
            CREATE TEMP TABLE top ON COMMIT DROP AS
            SELECT space, entry FROM entry JOIN space USING (space) WHERE name = 'ada';
            INSERT INTO "right" SELECT *, unnest('{everybody,bucket}'::text[]), true, false, false, false, false, false
              FROM top;
            INSERT INTO share (space, entry, subject, id, creator, created_at)
            SELECT space, entry, subject, gen_random_uuid(), :id, now() FROM "right" NATURAL JOIN top;
            INSERT INTO store (store, name, kind, zone, is_suspended) VALUES (:id, 'cloud', 's3', '', true);
            INSERT INTO provider (id, kind, name, issuer, settings, creates_groups, group_prefix, server, is_suspended)
            VALUES (:id, 'oidc', 'Login', 'issuer', '{}', false, '', '', true);
            INSERT INTO provider_link (kind, issuer, subject, name, groups, account)
            VALUES ('oidc', 'issuer', '1', 'ada', '{}', :id);
            INSERT INTO application VALUES (:id, :id, 'Photos', NULL, '{}', true);
            INSERT INTO credential (id, kind, name, hash, administers, is_suspended)
            VALUES (:id, 'token', 'script', '', true, true);
            INSERT INTO lifecycle (space, bucket, id, day, waits_until, is_suspended)
            SELECT *, :id, now(), now(), true FROM top;
            INSERT INTO webhook (space, id, path, url, secret, filters, created_at, epoch, position, is_suspended)
            SELECT space, :id, '', 'https://hook.example/secret', '', '[]', now(), 1, 1, true FROM top;
            INSERT INTO origin (kind, target, space, saved, account, actor, credential_kind, credential_name, client,
                                needs_review)
            SELECT *, :id, 'ada', 'password', 'password', '127.0.0.1', true FROM (
                SELECT 'share', id, space, '{"Rights": ["see", "read"]}'::jsonb FROM share
                 UNION ALL
                SELECT unnest('{store,provider,application,token,lifecycle,webhook,role,administrator}'::text[]), :id,
                       NULL, '{}'
                 UNION ALL
                SELECT 'email', :id, NULL, '{"Email": "ada@example.org"}') AS suspended"""
            .replace(":id", "'" + UUID.randomUUID() + "'::uuid");

    private static TestDatabase database;

    @BeforeAll
    static void upgrade() {
        database = TestDatabase.empty();
        Migrations migrations = Migrations.of(Schema.DIRECTORY);
        new Database(database.owner()).run(connection -> migrations.applyUpTo(connection, 1));
        database.execute(ROWS);
        new Database(database.owner()).run(connection -> migrations.apply(connection, TestDatabase.RUNNER));
    }

    @AfterAll
    static void close() {
        database.close();
    }

    @Test
    void a_share_has_ended_and_has_its_rights_back() {
        assertThat(new Database(database.runner()).rows(Share.SELECT, Share::of))
                .map(share -> share.kind() + " " + share.state().text() + " " + share.rights().texts())
                .containsExactly("everybody ended [see, read]");
    }

    @Test
    void a_store_is_drained() {
        assertThat(database.texts("SELECT name FROM directory.store WHERE is_draining")).containsExactly("cloud");
    }

    @Test
    void a_provider_is_off_and_keeps_its_linked_accounts() {
        assertThat(database.number("""
                SELECT count(account) FROM directory.provider JOIN directory.provider_link USING (kind)
                 WHERE is_off""")).isOne();
    }

    @Test
    void the_rest_is_removed_and_named_in_the_audit_log() {
        assertThat(List.of("application", "credential", "lifecycle", "webhook"))
                .allMatch(table -> database.number("SELECT count(*) FROM directory." + table) == 0);
        assertThat(database.texts("SELECT subject FROM directory.audit WHERE action = 'remove-suspended'"))
                .hasSize(8).asString().doesNotContain("secret")
                .contains("bucket-policy ada", "Photos", "script", "hook.example", "ada@example.org");
    }
}
