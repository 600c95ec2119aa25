package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

/** The list of all that an account can restore. */
class RecentDeletionsTest {
    private static final String DELETIONS = "/api/drive/recent/deletions";

    @Shared
    private static TestNode node;

    @Test
    void lists_what_the_account_can_restore_with_the_newest_first() {
        TestClient admin = administrator(node);
        TestClient ada = invite(admin, "ada");
        TestClient bob = invite(admin, "bob");
        createGroup(admin, "edited", "ada:editor", "bob:manager");
        createGroup(admin, "viewed", "ada:viewer", "bob:manager");
        bob.write(FILES + "bob/shared/", "");
        share(bob, "bob/shared/", "With", "ada", "Rights", List.of("see", "read", "add", "change", "delete"));
        delete(bob, "edited/old", "viewed/hidden", "bob/private");
        delete(ada, "bob/shared/not-restorable", "ada/a", "ada/c", "ada/b", "edited/new");

        assertThat(ada.get(DELETIONS).all("Entries.Path")).containsExactly("new", "a", "old");
        assertThat(ada.get(DELETIONS).all("Entries.LastPath")).containsExactly("new", "c", "old");
        assertThat(ada.get(DELETIONS).all("Entries.Count")).containsExactly("1", "3", "1");
        assertThat(ada.get(DELETIONS).all("Entries.DeletedBy")).containsExactly("ada", "ada", "bob");
    }

    @Test
    void pages_continue_across_the_trashes_of_several_spaces() {
        TestClient admin = administrator(node);
        TestClient eve = invite(admin, "eve");
        createGroup(admin, "paged", "eve:editor");
        for (int number = 0; number < 201; number++) {
            delete(eve, (number % 2 == 0 ? "eve/" : "paged/") + "page" + number);
        }
        node.directory().execute("UPDATE directory.trash SET group_id = gen_random_uuid() WHERE path LIKE 'page%'");

        assertThat(eve.get(DELETIONS).all("Entries.Path")).hasSize(200).startsWith("page200").endsWith("page1");
        assertThat(eve.get(DELETIONS + "?after=" + eve.get(DELETIONS).one("Next")).all("Entries.Path"))
                .containsExactly("page0");
    }

    private static void delete(TestClient client, String... files) {
        for (String file : files) {
            client.write(FILES + file, "text");
            client.ok("POST", FILES + file + "?trash");
        }
    }
}
