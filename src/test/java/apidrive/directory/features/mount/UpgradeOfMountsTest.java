package apidrive.directory.features.mount;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

/** The groups and shares of a drive of 1.0.0-rc.1 keep the names that its sync apps know. */
class UpgradeOfMountsTest {
    /** Ada shares all her entries with Bob, who is disabled for now, and has an own folder with a mount's name. */
    private static final String ROWS = """
            SET LOCAL search_path = directory;
            INSERT INTO account (name, display_name, is_group, is_administrator, is_disabled)
            VALUES ('ada', 'Ada', false, false, false), ('bob', 'Bob', false, false, true),
                   ('team', 'The team', true, false, false), ('other', 'Other', true, false, false);
            INSERT INTO membership SELECT bob.account, joined.account FROM account AS bob, account AS joined
             WHERE bob.name = 'bob' AND joined.is_group;
            INSERT INTO space (name, account) SELECT name, account FROM account;
            INSERT INTO entry (space, entry, key, stored_at)
            SELECT space, 100 + ascii(name), '/', now() FROM space WHERE account IS NOT NULL;
            INSERT INTO entry (space, entry, parent, key, stored_at)
            SELECT space, id, 100 + ascii(name), key, now() FROM space JOIN (VALUES ('ada', 11, 'v1.2/'),
                   ('ada', 12, 'Docs/'), ('ada', 13, 'docs/'), ('ada', 14, repeat('中', 85) || '/'),
                   ('ada', 15, U&'\\FEFFa/'), ('bob', 16, 'other (group)/')) AS given (name, id, key) USING (name);
            INSERT INTO "right" SELECT space, entry, 'account ' || account, true, true, true, false, false, false
              FROM entry, account WHERE entry BETWEEN 11 AND 15 AND name = 'bob';
            INSERT INTO share (space, entry, subject, id, created_at)
            SELECT space, entry, subject, gen_random_uuid(), now() FROM "right" WHERE entry BETWEEN 11 AND 15""";
    /** Carl has a copy of Ada's folder with the same number, and shares it with Bob too. */
    private static final String COPY = """
            SET LOCAL search_path = directory;
            INSERT INTO account (name, display_name, is_group, is_administrator) VALUES ('carl', 'Carl', false, false);
            INSERT INTO space (space, name, account) OVERRIDING SYSTEM VALUE
            SELECT -1, name, account FROM account WHERE name = 'carl';
            INSERT INTO entry (space, entry, parent, key, stored_at)
            VALUES (-1, 10, NULL, '/', now()), (-1, 11, 10, 'Copy/', now());
            INSERT INTO "right" SELECT -1, entry, subject, true, true, true, false, false, false
              FROM share WHERE entry = 11;
            INSERT INTO share (space, entry, subject, id, created_at)
            SELECT -1, entry, subject, gen_random_uuid(), now() FROM share WHERE entry = 11""";

    @Test
    void keeps_the_marks_and_numbers_in_the_names() {
        List<String> names = afterUpgrade(ROWS, "SELECT name FROM directory.mount");

        assertThat(names).containsExactlyInAnyOrder("team (group)", "other (group 211)", "v1.2 (from ada)",
                "Docs (from ada 12)", "docs (from ada 13)", "中".repeat(81) + " (from ada)", "_\uFEFFa (from ada)");
    }

    @Test
    void mounts_both_of_two_folders_with_one_number() {
        List<String> spaces = afterUpgrade(ROWS + ";" + COPY, """
                SELECT space.name FROM directory.mount JOIN directory.space ON space.space = target_space
                 WHERE target = 11""");

        assertThat(spaces).containsExactlyInAnyOrder("ada", "carl");
    }

    private static List<String> afterUpgrade(String oldRows, String query) {
        try (TestDatabase database = TestDatabase.empty()) {
            Migrations migrations = Migrations.of(Schema.DIRECTORY);
            Database owner = new Database(database.owner());
            owner.run(connection -> migrations.applyUpTo(connection, 1));
            database.execute(oldRows);
            owner.run(connection -> migrations.apply(connection, TestDatabase.RUNNER));
            return owner.rows(query, row -> row.getString(1));
        }
    }
}
