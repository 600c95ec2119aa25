package apidrive.directory.dumps;

import static apidrive.common.health.Result.OK;
import static apidrive.common.health.Result.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import apidrive.common.health.Result;
import apidrive.directory.RowsOnly;
import org.junit.jupiter.api.Test;

class DumpCheckTest extends RowsOnly {
    @Test
    void warns_of_files_without_a_dump_or_with_one_copy_of_it() {
        assertThat(resultWith(3)).isEqualTo(OK);

        put(ada, "ada/file", 1);
        assertThat(resultWith(1)).isEqualTo(WARNING);

        database.execute("INSERT INTO directory.dump_status (dumped_at, next_dump_at, copies) "
                + "VALUES (now() - interval '7 days', now(), 1)");
        assertThat(resultWith(1)).isEqualTo(OK);
        assertThat(resultWith(3)).isEqualTo(WARNING);

        database.execute("UPDATE directory.dump_status SET copies = 2");
        assertThat(resultWith(3)).isEqualTo(OK);
    }

    @Test
    void a_dump_is_late_minutes_after_it_was_due_even_if_no_change_was_noticed() {
        database.execute("INSERT INTO directory.dump_status (dumped_at, changed_at, next_dump_at) "
                + "VALUES (now() - interval '50 minutes', now() - interval '49 minutes', now())");
        assertThat(resultWith(1)).isEqualTo(OK);

        database.execute("UPDATE directory.dump_status SET next_dump_at = now() - interval '6 minutes'");
        assertThat(resultWith(1)).isEqualTo(WARNING);

        database.execute("UPDATE directory.dump_status SET changed_at = NULL");
        assertThat(resultWith(1)).isEqualTo(WARNING);
    }

    private Result resultWith(int servers) {
        return new DumpCheck(runner, () -> servers).check().result();
    }
}
