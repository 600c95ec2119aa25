package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;

import apidrive.directory.RowsOnly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RenamesTest extends RowsOnly {
    @Test
    void a_save_keeps_the_document_and_its_earlier_places() {
        put(ada, "ada/a", 1, 2);
        long id = id(ada, "ada/a");

        for (long size = 3; size <= 4; size++) {
            move(ada, "ada/a", "ada/a~");
            put(ada, "ada/a", size);
        }

        assertThat(id(ada, "ada/a")).isEqualTo(id);
        assertThat(sizes(ada, "ada/a")).containsExactly(4L, 3L, 2L, 1L);
        assertThat(sizes(ada, "ada/a~")).containsExactly(3L, 2L);
        assertThat(used("ada")).isEqualTo(7);
        assertThat(items(ada)).isEmpty();
        assertThat(runner.rows("SELECT key FROM directory.place WHERE entry = ? ORDER BY since",
                row -> row.getString(1), id)).containsExactly("a", "a~", "a", "" + id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.TMP", "~WRD0001", "a.sb-1f2e3d4c-AbCdEf", ".goutputstream-X1Y2Z3", "a___jb_tmp___",
        "a.filepart", "a.part", "a.1f2e3d4c.partial"})
    void a_temporary_file_continues_the_document_that_was_just_deleted(String temporary) {
        put(ada, "ada/a", 1);
        share(ada, "ada/a", bob);

        for (long size = 2; size <= 3; size++) {
            put(ada, "ada/" + temporary, size);
            trash.add(path("ada/a"), ada, NONE);
            move(ada, "ada/" + temporary, "ada/a");
        }

        assertThat(sizes(bob, "ada/a")).containsExactly(3L, 2L, 1L);
        assertThat(items(ada)).noneMatch(item -> item.path().equals(path("ada/a")));
        database.assertExactLedger();
    }

    @Test
    void a_share_stays_with_a_file_whose_name_goes_to_another() {
        put(ada, "ada/offer", 1);
        put(ada, "ada/draft", 2);
        share(ada, "ada/offer", bob);

        move(ada, "ada/offer", "ada/offer-a");
        move(ada, "ada/draft", "ada/offer");
        move(ada, "ada/offer-a", "ada/archived");
        put(ada, "ada/offer-a", 3);

        assertThat(sizes(bob, "ada/archived")).containsExactly(1L);
        assertThatThrownBy(() -> sizes(bob, "ada/offer")).matches(FILE_NOT_FOUND::matches);
        assertThatThrownBy(() -> sizes(bob, "ada/offer-a")).matches(FILE_NOT_FOUND::matches);
    }

    @Test
    void a_deleted_file_passes_nothing_on_outside_a_save() {
        List<String> files = List.of("ada/f/late", "ada/f/other", "ada/f/written", "ada/f/ordinary");
        files.forEach(file -> put(ada, file, 1));
        List.of("ada/f/1.tmp", "ada/f/2.tmp", "ada/f/draft").forEach(file -> put(ada, file, 2));
        share(ada, "ada/f/", bob);
        files.forEach(file -> trash.add(path(file), ada, NONE));

        move(bob, "ada/f/1.tmp", "ada/f/other");
        put(ada, "ada/f/written", 2);
        move(ada, "ada/f/draft", "ada/f/ordinary");
        passed = Duration.ofSeconds(61);
        move(ada, "ada/f/2.tmp", "ada/f/late");

        assertThat(files).allSatisfy(file -> assertThat(sizes(ada, file)).containsExactly(2L));
    }

    @Test
    void a_save_resumes_no_share_that_had_ended_before() {
        List.of("ada/a", "ada/b", "ada/a.tmp").forEach(file -> put(ada, file, 1));
        share(ada, "ada/a", bob);
        move(ada, "ada/a", "ada/b");
        trash.restore("ada", items(ada).get(0).number(), ada);

        trash.add(path("ada/a"), ada, NONE);
        move(ada, "ada/a.tmp", "ada/a");

        assertThatThrownBy(() -> sizes(bob, "ada/a")).matches(FILE_NOT_FOUND::matches);
    }

    @Test
    void a_pause_a_deletion_a_move_or_another_person_makes_a_new_file() {
        for (String name : new String[] {"late", "deleted", "moved", "other", "back"}) {
            put(ada, "ada/f/" + name, 1);
        }
        share(ada, "ada/f/", bob);
        move(ada, "ada/f/late", "ada/f/late~");
        passed = Duration.ofSeconds(61);
        move(ada, "ada/f/deleted", "ada/f/deleted~");
        trash.add(path("ada/f/deleted~"), ada, NONE);
        move(ada, "ada/f/moved", "ada/moved");
        move(bob, "ada/f/other", "ada/f/other~");
        move(ada, "ada/f/back", "ada/f/back~");
        move(ada, "ada/f/back~", "ada/f/back");

        for (String name : new String[] {"late", "deleted", "moved", "other", "back~"}) {
            long before = database.number("SELECT max(entry) FROM directory.entry");
            put(name.equals("back~") ? bob : ada, "ada/f/" + name, 2);
            assertThat(id(ada, "ada/f/" + name)).as(name).isGreaterThan(before);
        }
        assertThat(sizes(ada, "ada/f/back")).containsExactly(1L);
    }

    @Test
    void a_file_that_is_moved_onto_another_keeps_its_versions_and_loses_its_shares() {
        put(ada, "ada/a", 1);
        put(ada, "ada/b", 2);
        share(ada, "ada/a", bob);

        move(ada, "ada/a", "ada/b");
        trash.restore("ada", items(ada).get(0).number(), ada);

        assertThat(sizes(ada, "ada/a")).containsExactly(1L);
        assertThat(sizes(ada, "ada/b")).containsExactly(1L, 2L);
        assertThatThrownBy(() -> sizes(bob, "ada/a")).matches(FILE_NOT_FOUND::matches);
    }
}
