package apidrive.directory.origin;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.RowsOnly;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Members;
import apidrive.directory.right.Caller;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Concurrent decisions about a thing that Ada and Bob have both set up, and that Ada's reset has suspended. */
class EffectsTest extends RowsOnly {
    private static final Map<OriginKind, String> WORKING = Map.of(
            OriginKind.SHARE, "SELECT id, space FROM directory.share NATURAL JOIN directory.right WHERE may_read",
            OriginKind.STORE, "SELECT store, space FROM directory.store WHERE NOT is_suspended",
            OriginKind.ROLE,
            "SELECT member, space FROM directory.membership JOIN directory.space ON account = group_id");

    @BeforeEach
    void setUp() {
        put(ada, "ada/a", 1);
        share(ada, "ada/a", person("cleo"));
        new Accounts(runner).create(new Accounts.Draft("team", Optional.empty(), true, false, Optional.empty()),
                ADMIN);
        runner.run(connection -> Members.add(connection, "team", "cleo", ADMIN));
        database.execute("""
                UPDATE directory.account SET is_administrator = true WHERE name IN ('ada', 'bob');
                INSERT INTO directory.store (store, name, kind, zone)
                VALUES (gen_random_uuid(), 'a', 'member', '')""");
    }

    @ParameterizedTest
    @EnumSource(names = {"SHARE", "STORE", "ROLE"})
    void a_reset_suspends_what_another_account_is_just_keeping(OriginKind kind) throws SQLException {
        suspendByAda(kind);

        database.overlap(keep(ada), reset(bob));

        assertThat(database.texts(WORKING.get(kind))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SHARE", "STORE", "ROLE"})
    void keeping_does_not_undo_the_running_reset_of_another_account(OriginKind kind) throws SQLException {
        suspendByAda(kind);

        database.overlap(reset(bob), keep(ada));

        assertThat(database.texts(WORKING.get(kind))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SHARE", "STORE", "ROLE"})
    void a_thing_works_again_if_both_keep_it_at_once(OriginKind kind) throws SQLException {
        suspendByAda(kind);
        runner.run(reset(bob));

        database.overlap(keep(ada), keep(bob));

        assertThat(database.texts(WORKING.get(kind))).hasSize(1);
    }

    private void suspendByAda(OriginKind kind) {
        database.update("""
                INSERT INTO directory.origin (kind, target, space, account, actor, credential_kind, credential_name,
                                              client, needs_review)
                SELECT ?, thing.*, account, name, 'password', '', '::1', false
                  FROM (%s) AS thing, directory.account WHERE is_administrator""".formatted(WORKING.get(kind)),
                kind.text());
        runner.run(reset(ada));
    }

    private static Database.Step reset(Caller person) {
        return connection -> Suspension.ofAccount(connection, person.account().orElseThrow(), false);
    }

    private static Database.Step keep(Caller person) {
        return connection -> Effects.KEEP.apply(connection, Sql.rows(connection,
                "UPDATE directory.origin SET needs_review = false WHERE account = ? RETURNING number, kind",
                Effects.Row::of, person.account().orElseThrow()));
    }
}
