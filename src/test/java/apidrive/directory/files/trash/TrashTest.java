package apidrive.directory.files.trash;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.directory.RowsOnly;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;

class TrashTest extends RowsOnly {
    @Test
    void a_group_has_what_one_client_deletes_without_a_pause() {
        List<String> parallel = IntStream.range(0, 8).mapToObj(number -> "ada/f/" + number).toList();
        parallel.forEach(file -> put(ada, file, 1));
        List.of("ada/f/bob", "ada/f/moved", "ada/f/onto", "ada/f/late").forEach(file -> put(ada, file, 1));
        share(ada, "ada/f/", bob);

        parallel.stream().map(file -> CompletableFuture.runAsync(() -> trash.add(path(file), ada, NONE),
                work -> new Thread(work).start())).toList().forEach(CompletableFuture::join);
        trash.add(path("ada/f/bob"), bob, NONE);
        move(ada, "ada/f/moved", "ada/f/onto");
        passed = Duration.ofSeconds(11);
        trash.add(path("ada/f/late"), ada, NONE);

        assertThat(items(ada).subList(0, 8).stream().map(Trash.Item::group).distinct()).hasSize(1);
        assertThat(items(ada).stream().map(Trash.Item::group).distinct()).hasSize(4);
    }

    @Test
    void the_parts_of_many_large_files_are_not_all_in_memory_at_once() {
        IntStream.range(0, 5)
                .forEach(n -> directory.put(path("ada/f/" + n), ada, NONE, draft(1, Optional.of("a-50"))));
        put(ada, "ada/f/small", 1);
        database.execute("""
                INSERT INTO directory.part (space, pin, content, number, root, size, aes_key, deflated, md5, sha256,
                                            checksum, stored_at)
                SELECT space, gen_random_uuid(), content, generate_series(1, 50), root, 0, aes_key, false,
                       substr(root, 1, 16), root, '{}', now()
                  FROM directory.content WHERE multipart_tag IS NOT NULL;
                CREATE FUNCTION directory.few() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN ASSERT (SELECT count(*) FROM gone) <= 50; RETURN NULL; END';
                CREATE TRIGGER few AFTER DELETE ON directory.part REFERENCING OLD TABLE AS gone
                    EXECUTE FUNCTION directory.few()""");

        empty("ada");

        assertThat(database.number("SELECT count(*) FROM directory.pending_release")).isEqualTo(5 * 51 + 1);
        database.assertExactLedger();
    }

    @Test
    void a_space_whose_cleanup_fails_is_left_out_for_a_minute() {
        CleanupTurns turns = new CleanupTurns(runner, "SELECT 1, 'ada', NULL, ?::timestamptz", (same, turn, time) -> {
            throw new SQLException("always");
        });
        Instant now = Instant.now();

        assertThatThrownBy(() -> turns.runNext(now)).hasMessage("always");
        assertThat(turns.runNext(now.plusSeconds(59))).isFalse();
        assertThatThrownBy(() -> turns.runNext(now.plusSeconds(120))).hasMessage("always");
    }

    @Test
    void a_group_comes_back_with_its_folder_except_where_names_are_taken() {
        List<String> files = IntStream.range(0, 60).mapToObj(number -> "ada/f/sub/" + number).toList();
        files.forEach(file -> put(ada, file, 1));
        put(ada, "ada/elsewhere", 1);
        long folder = id(ada, "ada/f/sub/");
        files.forEach(file -> trash.add(path(file), ada, NONE));
        trash.add(path("ada/f/sub/"), ada, NONE);
        trash.add(path("ada/elsewhere"), ada, NONE);
        UUID group = items(ada).get(0).group();

        assertThatThrownBy(() -> trash.restoreGroup(path("ada/"), group, bob)).matches(FILE_NOT_FOUND::matches);
        assertThat(trash.restoreGroup(path("ada/f/"), group, ada)).isEqualTo(new Trash.Restored(61, 0, true));
        assertThat(id(ada, "ada/f/sub/")).isEqualTo(folder);
        assertThat(used("ada")).isEqualTo(60);

        put(ada, "ada/elsewhere", 2);
        assertThat(trash.restoreGroup(path("ada/"), group, ada)).isEqualTo(new Trash.Restored(0, 1, true));
        trash.restoreTo(items(ada).get(0).number(), path("ada/elsewhere (2)"), ada);
        assertThat(sizes(ada, "ada/elsewhere (2)")).containsExactly(1L);
    }

    @Thorough
    @Test
    void a_group_that_ends_at_the_limit_of_one_call_is_complete() {
        put(ada, "ada/first", 1);
        trash.add(path("ada/first"), ada, NONE);
        database.execute("""
                WITH folder AS (
                    INSERT INTO directory.entry (space, parent, key, stored_at)
                    SELECT space, parent, 'empty' || step || '/', now()
                      FROM directory.trash JOIN directory.entry USING (space, entry), generate_series(2, 1000) AS step
                    RETURNING entry, key)
                INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at, group_id)
                SELECT space, folder.entry, key, deleted_at, ends_at, group_id FROM folder, directory.trash""");

        assertThat(trash.restoreGroup(path("ada/"), items(ada).get(0).group(), ada))
                .isEqualTo(new Trash.Restored(1_000, 0, true));
    }

    @Test
    void a_folder_is_restored_after_a_file_that_was_in_it() {
        put(ada, "ada/trip/day/a", 1);
        put(ada, "ada/trip/day/b", 2, 3);
        put(ada, "ada/trip/c", 4);
        share(ada, "ada/trip/", bob);
        long moved = id(ada, "ada/trip/day/b");
        trash.add(path("ada/trip/day/a"), ada, NONE);
        trash.add(path("ada/trip/"), ada, NONE);
        List<Trash.Item> items = items(ada);

        trash.restore("ada", items.get(1).number(), ada);
        put(ada, "ada/trip/c", 5);
        assertThatThrownBy(() -> trash.restore("ada", items.get(0).number(), ada)).matches(FILE_EXISTS::matches);
        move(ada, "ada/trip/c", "ada/trip/private");
        trash.restore("ada", items.get(0).number(), ada);

        assertThat(sizes(ada, "ada/trip/day/a")).containsExactly(1L);
        assertThat(sizes(ada, "ada/trip/day/b")).containsExactly(3L, 2L);
        assertThat(sizes(ada, "ada/trip/c")).containsExactly(4L);
        assertThat(used("ada")).isEqualTo(13);
        assertThat(items(ada)).isEmpty();
        assertThat(database.number("SELECT count(*) FROM directory.place WHERE entry = " + moved)).isOne();
        assertThatThrownBy(() -> sizes(bob, "ada/trip/private")).matches(FILE_NOT_FOUND::matches);
    }
}
