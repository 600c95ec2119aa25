package apidrive.directory.features.move;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static apidrive.common.problem.Problem.SPACE_ENCRYPTED;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Members;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CrossSpaceMoveTest extends RowsOnly {
    private static final String SHARES = """
            SELECT space.name || ' by ' || account.name FROM directory.share JOIN directory.space USING (space)
              JOIN directory.account ON account.account = creator JOIN directory.entry USING (space, entry)
             WHERE key = 'a'""";

    @AfterEach
    void checkRows() {
        database.assertExactLedger();
        assertThat(database.number("SELECT count(*) FROM directory.moved_entry")).isZero();
    }

    @Test
    void ids_and_versions_go_along_and_the_source_keeps_its_own() {
        put(ada, "ada/f/g/a", 1, 2);
        List<Long> ids = ids("ada/f/", "ada/f/g/", "ada/f/g/a");

        move(ADMINISTRATOR, "ada/f/", "bob/new/h/");

        assertThat(ids("bob/new/h/", "bob/new/h/g/", "bob/new/h/g/a")).isEqualTo(ids);
        assertThat(sizes(bob, "bob/new/h/g/a")).containsExactly(2L, 1L);
        assertThat(List.of(used("ada"), used("bob"))).containsExactly(0L, 2L);
        assertThat(items(ada)).singleElement().matches(item -> item.isMoved());
        trash.restore("ada", items(ada).get(0).number(), ada);
        assertThat(sizes(ada, "ada/f/g/a")).containsExactly(2L, 1L);
    }

    @Test
    void a_full_target_or_a_taken_name_changes_nothing() {
        put(ada, "ada/f/a", 500);
        put(bob, "bob/taken/b", 501);

        assertThatThrownBy(() -> move(ADMINISTRATOR, "ada/f/", "bob/f/")).matches(QUOTA_EXCEEDED::matches);
        assertThatThrownBy(() -> move(ADMINISTRATOR, "ada/f/", "bob/taken/")).matches(FILE_EXISTS::matches);

        assertThat(sizes(ada, "ada/f/a")).containsExactly(500L);
        assertThat(database.number("SELECT count(*) FROM directory.content")).isEqualTo(2);
    }

    @Test
    void a_stranger_to_the_target_is_refused_before_any_lock() {
        put(bob, "bob/a", 1);

        runner.run(connection -> {
            Sql.rows(connection, "SELECT pg_advisory_xact_lock(?)", row -> row,
                    ByteBuffer.wrap(Secret.sha256("bob")).getLong());
            CrossSpaceMove move = new CrossSpaceMove(path("bob/a"), path("ada/a"), NONE, false);
            assertThatThrownBy(() -> move.run(directory, bob)).matches(FORBIDDEN::matches);
        });
    }

    @Test
    void a_reader_of_either_side_is_refused_before_any_lock() {
        put(ada, "ada/a", 1);
        put(bob, "bob/a", 1);
        share(ada, "ada/a", bob);

        runner.run(connection -> {
            Spaces.stopChanges(connection, "bob");
            assertThatThrownBy(() -> move(bob, "bob/a", "ada/a")).matches(FORBIDDEN::matches);
            assertThatThrownBy(() -> move(bob, "ada/a", "bob/b")).matches(FORBIDDEN::matches);
        });
    }

    @Test
    void a_move_that_waits_for_one_space_does_not_hold_the_other() throws SQLException {
        put(bob, "bob/a", 1);
        try (Connection slow = database.owner().getConnection()) {
            slow.setAutoCommit(false);
            Spaces.stopChanges(slow, "bob");
            CompletableFuture<List<Long>> moved = database.startWaiting(1, () -> {
                move(ADMINISTRATOR, "bob/a", "ada/a");
                return sizes(ada, "ada/a");
            });

            put(ada, "ada/b", 1);

            slow.rollback();
            assertThat(moved.join()).containsExactly(1L);
        }
    }

    @Test
    void a_folder_that_has_changed_elsewhere_returns_with_its_ids() {
        Stream.of("same", "edited", "deleted", "one", "other", "g/lifted")
                .forEach(name -> put(ada, "ada/f/" + name, 1));
        List<Long> ids = ids("ada/f/same", "ada/f/edited", "ada/f/one", "ada/f/other", "ada/f/g/lifted");
        move(ADMINISTRATOR, "ada/f/", "bob/f/");
        put(bob, "bob/f/edited", 2, 3);
        move(bob, "bob/f/g/lifted", "bob/f/lifted");
        trash.add(path("bob/f/g/"), bob, NONE);
        trash.add(path("bob/f/deleted"), bob, NONE);
        put(bob, "bob/f/deleted", 4);
        move(bob, "bob/f/one", "bob/one");
        move(bob, "bob/f/other", "bob/other");
        move(bob, "bob/one", "bob/f/other");
        move(bob, "bob/other", "bob/f/one");

        move(ADMINISTRATOR, "bob/f/", "ada/f/");

        assertThat(ids("ada/f/same", "ada/f/edited", "ada/f/other", "ada/f/one", "ada/f/lifted")).isEqualTo(ids);
        assertThat(sizes(ada, "ada/f/edited")).containsExactly(3L, 2L, 1L);
        assertThat(sizes(ada, "ada/f/deleted")).containsExactly(4L);
        assertThat(items(ada)).extracting(item -> item.path().toString()).containsOnly("f/deleted", "f/g/");
    }

    @Test
    void a_file_gets_a_new_id_where_its_restored_copy_has_the_old_one() {
        put(ada, "ada/a", 1);
        long id = id(ada, "ada/a");
        move(ADMINISTRATOR, "ada/a", "bob/a");
        trash.restore("ada", items(ada).get(0).number(), ada);
        put(ada, "ada/a", 2);
        put(bob, "bob/a", 3);

        move(ADMINISTRATOR, "bob/a", "ada/b");

        assertThat(id(ada, "ada/a")).isEqualTo(id).isNotEqualTo(id(ada, "ada/b"));
        assertThat(sizes(ada, "ada/a")).containsExactly(2L, 1L);
        assertThat(sizes(ada, "ada/b")).containsExactly(3L, 1L);
    }

    @Test
    void a_recipient_takes_only_the_versions_that_it_may_see() {
        put(ada, "ada/shared/f/a", 1, 2);
        put(ada, "ada/secret", 4);
        share(ada, "ada/shared/", bob);
        put(ada, "ada/shared/f/a", 3);
        put(ada, "ada/secret", 5);
        move(ada, "ada/secret", "ada/shared/f/b");

        move(bob, "ada/shared/f/", "bob/f/");

        assertThat(sizes(bob, "bob/f/a")).containsExactly(3L, 2L);
        assertThat(sizes(bob, "bob/f/b")).containsExactly(5L);
    }

    @Test
    void a_share_keeps_its_owner_if_that_may_share_in_the_target() {
        new Accounts(runner).create(new Accounts.Draft("team", Optional.empty(), true, false, Optional.empty()),
                ADMIN);
        new Spaces(runner).setQuota("team", Optional.of(1_000L), ADMIN);
        new Members(runner).add("team", "ada", ADMINISTRATOR.actor());
        put(ada, "ada/f/a", 1);
        share(ada, "ada/f/a", bob);

        move(ADMINISTRATOR, "ada/f/a", "team/a");

        assertThat(sizes(bob, "team/a")).containsExactly(1L);
        assertThat(database.texts(SHARES)).containsExactly("team by ada");
        trash.restore("ada", items(ada).get(0).number(), ada);
        assertThatThrownBy(() -> sizes(bob, "ada/f/a")).matches(FILE_NOT_FOUND::matches);
    }

    @Test
    void a_recipient_takes_no_share_of_the_owner_into_its_own_space() {
        Caller cy = person("cy");
        put(ada, "ada/f/a", 1);
        share(ada, "ada/f/", bob);
        share(ada, "ada/f/a", cy);

        move(bob, "ada/f/a", "bob/a");

        assertThatThrownBy(() -> sizes(cy, "bob/a")).matches(FILE_NOT_FOUND::matches);
        assertThat(database.texts(SHARES)).isEmpty();
    }

    @Test
    void shares_end_if_their_owner_may_not_share_in_the_target() {
        Caller cy = person("cy");
        put(bob, "bob/in/b", 1);
        share(bob, "bob/in/", ada);
        put(ada, "ada/f/a", 1);
        share(ada, "ada/f/a", cy);

        move(ada, "ada/f/", "bob/in/f/");
        assertThatThrownBy(() -> sizes(cy, "bob/in/f/a")).matches(FILE_NOT_FOUND::matches);
        move(ada, "bob/in/f/", "ada/f/");

        assertThatThrownBy(() -> sizes(cy, "ada/f/a")).matches(FILE_NOT_FOUND::matches);
        assertThat(database.texts(SHARES)).isEmpty();
    }

    @Test
    void nothing_moves_into_or_out_of_an_encrypted_space() {
        put(ada, "ada/a", 1);
        put(bob, "bob/b", 1);
        database.execute("UPDATE directory.space SET key_id = decode(repeat('00', 16), 'hex') WHERE name = 'ada'");

        assertThatThrownBy(() -> move(ADMINISTRATOR, "ada/a", "bob/a")).matches(SPACE_ENCRYPTED::matches);
        assertThatThrownBy(() -> move(ADMINISTRATOR, "bob/b", "ada/b")).matches(SPACE_ENCRYPTED::matches);
    }

    @Test
    void a_file_with_more_contents_than_one_batch_moves_whole() {
        put(ada, "ada/a", 1);
        database.execute("""
                INSERT INTO directory.content (space, content, root, size, sha1, sha256, sha512, stored_at)
                SELECT space, gen_random_uuid(), root, 0, sha1, sha256, sha512, stored_at
                  FROM directory.content, generate_series(1, %d);
                INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at)
                SELECT space, entry, 1 + row_number() OVER (), content.content, '', '{}', now()
                  FROM directory.version JOIN directory.content USING (space) WHERE size = 0"""
                .formatted(MovedRows.BATCH));

        move(ADMINISTRATOR, "ada/a", "bob/a");

        assertThat(database.texts("SELECT count(*) FROM directory.content GROUP BY space"))
                .containsExactly("5001", "5001");
    }

    private List<Long> ids(String... paths) {
        return Stream.of(paths).map(path -> id(ADMINISTRATOR, path)).toList();
    }
}
