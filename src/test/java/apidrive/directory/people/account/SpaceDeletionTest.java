package apidrive.directory.people.account;

import static org.assertj.core.api.Assertions.assertThat;

import apidrive.directory.RowsOnly;
import org.junit.jupiter.api.Test;

class SpaceDeletionTest extends RowsOnly {
    @Test
    void leaves_no_entry_and_no_place_of_the_space() {
        database.execute("""
                INSERT INTO directory.place (space, entry, parent, key, since, until)
                SELECT space, 1, 0, name, '2000-01-01', '2000-01-02' FROM directory.space""");

        runner.run(connection -> SpaceDeletion.delete(connection, "ada"));

        assertThat(database.texts("SELECT key FROM directory.place")).contains("public").doesNotContain("ada");
        assertThat(database.texts("SELECT space FROM directory.entry EXCEPT SELECT space FROM directory.space"))
                .isEmpty();
    }
}
