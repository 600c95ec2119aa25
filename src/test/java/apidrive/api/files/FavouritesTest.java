package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

/** The favourites in the native API. */
class FavouritesTest {
    private static final String FAVOURITES = "/api/drive/favourites";

    @Shared
    private static TestNode node;

    private final String name = "ada-" + UUID.randomUUID();
    private final String home = FILES + name + "/";
    private final TestClient ada = invite(administrator(node), name).documented();

    @Test
    void a_favourite_follows_its_file_until_it_is_removed() {
        String id = write("plan.txt");
        ada.put(FAVOURITES + "/" + id, "").is(204);
        ada.post(home + "plan.txt?move=final.txt").is(200);

        assertThat(ada.get(FAVOURITES).all("Entries.Path")).containsExactly("final.txt");
        assertThat(ada.get(FAVOURITES + "/ids").all("Ids")).containsExactly(id);
        ada.delete(FAVOURITES + "/" + id).is(204);
        assertThat(ada.get(FAVOURITES).all("Entries.Path")).isEmpty();
    }

    @Test
    void a_folder_and_its_size_disappear_when_the_share_ends() {
        TestClient guest = invite(administrator(node), "guest-of-" + name).documented();
        write("shared/deep/file");
        String share = share(ada, name + "/shared/", "With", "guest-of-" + name).text("Id").orElseThrow();
        guest.put(FAVOURITES + "/" + idOf("shared/"), "").is(204);
        assertThat(guest.get(FAVOURITES).all("Entries.Size")).containsExactly("4");

        ada.delete("/api/drive/shares/" + share).is(204);

        assertThat(guest.get(FAVOURITES).is(200).all("Entries.Path")).isEmpty();
        assertThat(guest.put(FAVOURITES + "/" + idOf("shared/deep/"), "").is(404).text())
                .as("like a missing entry").isEqualTo(guest.put(FAVOURITES + "/999999999999", "").text());
    }

    @Test
    void a_long_list_comes_in_pages() {
        for (int number = 1; number <= 101; number++) {
            ada.put(FAVOURITES + "/" + write("file-" + number), "").is(204);
        }

        Reply first = ada.get(FAVOURITES);

        assertThat(first.all("Entries.Path")).hasSize(100);
        assertThat(ada.get(FAVOURITES + "?after=" + first.one("Next")).all("Entries.Path")).hasSize(1)
                .doesNotContainAnyElementsOf(first.all("Entries.Path"));
    }

    @Test
    void a_token_without_an_account_has_no_favourites() {
        administrator(node).get(FAVOURITES).is(403);
    }

    private String write(String path) {
        ada.put(home + path, "text").is(201);
        return idOf(path);
    }

    private String idOf(String path) {
        return ada.get(home + path + "?info").one("Id");
    }
}
