package apidrive.app.growth;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

class DriveFillTest {
    @Test
    void the_files_can_be_read_and_all_sums_are_right() {
        try (TestNode node = TestNode.start()) {
            TestDatabase database = node.database();
            TestClient files = invite(administrator(node), "ada").under(FILES + "ada/");
            files.put(DriveFill.MODEL, "hello").is(201);
            files.get("").is(200);  // folds the log
            DriveFill fill = new DriveFill(database.superuser());

            fill.addAccounts("person-", 0, 3);
            fill.addFiles("person-%", "work", 0, 10, 5);
            fill.addFiles("ada", "work", 0, 150, 100);
            DriveFill.addChunks(database.superuser(), fill.addFiles("ada", "work", 150, 150, 100));

            assertThat(files.read("work/2/report-210.pdf")).isEqualTo("hello");
            database.assertExactLedger();
            assertThat(database.number(TestDatabase.SLOT_MISMATCH)).isZero();
            assertThat(database.number("SELECT count(*) FROM apidrive.pin JOIN directory.content ON content = pin"))
                    .isEqualTo(150);
            assertThat(database.texts("""
                    SELECT folder::text FROM directory.total AS folder
                      JOIN (SELECT parent, sum(bytes) AS bytes, sum(files) AS files, sum(entries + 1) AS entries
                              FROM directory.total GROUP BY parent) AS below ON below.parent = folder.entry
                     WHERE (folder.bytes, folder.files, folder.entries) <> (below.bytes, below.files, below.entries)
                    """)).isEmpty();
        }
    }
}
