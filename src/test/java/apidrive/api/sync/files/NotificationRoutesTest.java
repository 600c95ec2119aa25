package apidrive.api.sync.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.api.sync.SyncApp;
import apidrive.testing.Reply;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;

class NotificationRoutesTest extends TwoPeople {
    private static final String ROUTE = "/ocs/v2.php/apps/notifications/api/v2/notifications";
    private static final String SUBJECT = "ocs.data.subject";

    @Test
    void a_recipient_learns_of_shares_and_dismisses_one_or_all() {
        String empty = list(bob).header("ETag");
        bob.client().get(ROUTE + "?format=json", "If-None-Match", empty).is(304);
        List.of("a", "b").forEach(name -> {
            write(ada, name);
            shareWithBob(name);
        });

        Reply both = bob.client().get(ROUTE + "?format=json", "If-None-Match", empty);

        assertThat(both.all("ocs.data.subjectRichParameters.file.id"))
                .containsExactly(ada.property("b", "oc:fileid"), ada.property("a", "oc:fileid"));
        String newer = ROUTE + "/" + both.all("ocs.data.notification_id").get(0) + "?format=json";
        assertThat(bob.client().get(newer).one(SUBJECT)).startsWith(ada.name() + " has shared b");
        ada.client().get(newer).is(404);
        bob.client().delete(newer).is(200);
        bob.client().delete(newer).is(200);
        assertThat(list(bob).one(SUBJECT)).contains("has shared a");
        assertThat(bob.browser().get("/api/drive/account/news").all("Shares.Path")).containsExactly("a");
        bob.client().delete(ROUTE).is(200);
        assertThat(list(bob).all(SUBJECT)).isEmpty();
    }

    @Test
    void files_from_a_link_and_stopped_links_are_news_but_not_for_a_limited_password() {
        write(ada, "inbox/a");
        String link = TestFiles.createLink(ada.browser(), ada.name() + "/inbox/", "Rights", List.of("add"));
        ada.client().signedOut().put(link + "/b", "text").is(201);
        admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + ada.name() + "?role=manager");
        TestFiles.createLink(bob.browser(), teamFolder);
        removeBobFromGroup();

        assertThat(list(ada).all(SUBJECT)).hasSize(2).contains("1 file has arrived in /inbox/ through a link");
        assertThat(ada.client().get("/ocs/v2.php/apps/activity/api/v2/activity?format=json").all(SUBJECT))
                .contains("Someone with a link saved b");
        assertThat(list(limitedTo("inbox/")).all(SUBJECT)).isEmpty();
        limitedTo("inbox/").client().delete(ROUTE).is(403);
        list(ada).all("ocs.data.notification_id").forEach(id -> ada.client().delete(ROUTE + "/" + id).is(200));
        assertThat(list(ada).all(SUBJECT)).isEmpty();
    }

    private static Reply list(SyncApp app) {
        return app.client().get(ROUTE + "?format=json").is(200);
    }
}
