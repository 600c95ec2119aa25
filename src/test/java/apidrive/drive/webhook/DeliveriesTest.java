package apidrive.drive.webhook;

import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.directory.RowsOnly;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.catalog.RestoreRows;
import apidrive.directory.features.webhook.Deliveries;
import apidrive.directory.features.webhook.EventFilter;
import apidrive.directory.features.webhook.EventFilter.Kind;
import apidrive.directory.features.webhook.Webhook;
import apidrive.directory.features.webhook.Webhooks;
import apidrive.directory.files.history.LogCleanupJob;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.rewind.RewindJob;
import apidrive.directory.files.rewind.Rewinds;
import apidrive.directory.files.space.Spaces;
import apidrive.testing.TestReceiver;
import apidrive.testing.TestReceiver.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which messages a receiver gets, and when. Events are delivered only after all changes of a step. */
class DeliveriesTest extends RowsOnly {
    private static final MasterKey KEY = new MasterKey(new byte[32]);

    private final TestReceiver receiver = new TestReceiver();
    private final Receivers receivers = new Receivers(true, KEY, directory::now, Duration.ofDays(1));
    private final Webhooks webhooks = new Webhooks(directory, runner, _ -> true);

    @AfterEach
    void stop() {
        receivers.close();
        receiver.close();
    }

    @Test
    void events_describe_files_as_they_were_although_they_are_gone() {
        put(ada, "ada/b/before", 1);
        watch("ada/b/", EventFilter.ALL);
        put(ada, "ada/b/d/ä +&", 2, 3);
        put(ada, "ada/bb/outside", 4);
        directory.copy(path("ada/b/d/"), Optional.empty(), path("ada/b/e/"), ada, NONE, false);
        directory.delete(path("ada/b/d/ä +&"), ada, NONE, false);

        List<Request> requests = deliver();

        assertThat(texts(requests)).containsExactly("Put b/d/%C3%A4+%2B%26 2", "Put b/d/%C3%A4+%2B%26 3",
                "Copy b/e/%C3%A4+%2B%26 3", "Delete b/d/%C3%A4+%2B%26");
        assertThat(requests.stream().map(one -> (String) one.get("s3", "object", "sequencer"))).isSorted()
                .doesNotHaveDuplicates();
        assertThat(deliver()).isEmpty();
    }

    @Test
    void moving_deleting_and_restoring_a_folder_has_events_for_each_file() {
        put(ada, "ada/b/in/d/one", 1);
        put(ada, "ada/b/in/d/e/two", 2);
        watch("ada/b/in/", EventFilter.ALL);

        move(ada, "ada/b/in/d/", "ada/b/in/m/");
        assertThat(texts(deliver())).containsExactly("Delete b/in/d/e/two", "Copy b/in/m/e/two 2",
                "Delete b/in/d/one", "Copy b/in/m/one 1");

        move(ada, "ada/b/", "ada/c/");
        move(ada, "ada/c/", "ada/b/");
        assertThat(texts(deliver())).containsExactly("Delete b/in/m/e/two", "Delete b/in/m/one",
                "Copy b/in/m/e/two 2", "Copy b/in/m/one 1");

        trash.add(path("ada/b/in/m/"), ada, NONE);
        put(ada, "ada/b/in/m/e/new", 3);
        trash.restore("ada", items(ada).get(0).number(), ada);
        assertThat(texts(deliver())).containsExactly("Delete b/in/m/e/two", "Delete b/in/m/one",
                "Put b/in/m/e/new 3", "Put b/in/m/one 1", "Put b/in/m/e/two 2");

        move(ADMINISTRATOR, "ada/b/in/m/e/", "bob/e/");
        move(ADMINISTRATOR, "bob/e/", "ada/b/in/back/");
        assertThat(texts(deliver())).containsExactly("Delete b/in/m/e/new", "Delete b/in/m/e/two",
                "Copy b/in/back/new 3", "Copy b/in/back/two 2");
    }

    @Test
    void a_rewind_has_events_for_all_that_it_changes() {
        List.of("changed", "deleted/file", "moved/file", "same").forEach(name -> put(ada, "ada/b/" + name, 1));
        Instant moment = directory.now();
        passed = Duration.ofMinutes(1);
        put(ada, "ada/b/changed", 2);
        put(ada, "ada/b/new/file", 3);
        trash.add(path("ada/b/deleted/"), ada, NONE);
        move(ada, "ada/b/moved/", "ada/b/away/");
        watch("ada/", EventFilter.ALL);

        Rewinds rewinds = new Rewinds(directory, runner);
        rewinds.start(path("ada/b/"), moment, ada);
        while (!rewinds.last("ada", ada).isFinished()) {
            new RewindJob(directory, runner).step(directory.now());
        }

        assertThat(texts(deliver())).containsExactlyInAnyOrder("Put b/changed 1", "Put b/deleted/file 1",
                "Delete b/away/file", "Copy b/moved/file 1", "Delete b/new/file");
    }

    @Test
    void an_event_is_sent_once_if_any_filter_matches() {
        directory.createFolder(path("ada/b/"), ada);
        watch("ada/b/", new EventFilter("new", List.of(Kind.CREATED), "in/", ".jpg"),
                new EventFilter("all", List.of(Kind.values()), "", "x.jpg"));
        List.of("in/a.jpg", "in/a.JPG", "out/in/a.jpg", "in/x.jpg").forEach(name -> put(ada, "ada/b/" + name, 1));
        trash.add(path("ada/b/"), ada, NONE);

        assertThat(deliver().stream().map(one -> one.get("s3", "configurationId") + " " + one))
                .containsExactly("new Put b/in/a.jpg 1", "new Put b/in/x.jpg 1", "all Delete b/in/x.jpg");
    }

    @Test
    void a_failed_message_is_repeated_with_growing_pauses_before_any_other() {
        UUID id = watch("ada/", EventFilter.ALL);
        put(ada, "ada/file", 1, 2);
        receiver.answer(307);
        List<Request> first = deliver();
        assertThat(texts(first)).containsExactly("Put /file 1");

        for (long seconds : List.of(2, 4, 8, 16, 32, 64, 128, 256, 512, 900, 900)) {
            Webhook.Progress progress = webhooks.find("ada", id, ada).progress();
            assertThat(progress.retryAt()).contains(progress.failedAt().orElseThrow().plusSeconds(seconds));
            assertThat(progress.behind()).isEqualTo(2);
            assertThat(new Deliveries(runner, directory::now).due(progress.failedAt().orElseThrow())).isEmpty();
            passed = passed.plusSeconds(seconds);
            assertThat(deliver()).singleElement().extracting(one -> one.headers().get("webhook-id"))
                    .isEqualTo(first.get(0).headers().get("webhook-id"));
        }
        receiver.answer(200);
        webhooks.update("ada", id, Optional.empty(), Optional.empty(), ada);

        assertThat(texts(deliver())).containsExactly("Put /file 1", "Put /file 2");
        assertThat(webhooks.find("ada", id, ada).progress()).extracting("behind", "failures").containsExactly(0L, 0);
    }

    @Test
    void receivers_that_never_answer_hold_up_no_other_on_their_host() {
        IntStream.range(0, 19).forEach(_ ->
                webhooks.create(receivers.draft(path("ada/"), receiver.url("/slow"), List.of(EventFilter.ALL)), ada));
        put(ada, "ada/first", 1);
        watch("ada/", EventFilter.ALL);
        put(ada, "ada/second", 2);
        Fold.catchUp(runner, "ada");

        try (WebhookJob job = new WebhookJob(runner, receivers, directory::now)) {
            job.step(directory.now());

            assertThat(texts(receiver.await(20))).containsOnlyOnce("Put /second 2");
        }
    }

    @Test
    void a_pause_in_the_middle_of_a_long_folder_loses_and_repeats_nothing() {
        fill("ada/b/", 250);
        UUID id = watch("ada/", new EventFilter("", List.of(Kind.REMOVED), "", ""));
        move(ada, "ada/b/", "ada/c/");
        Fold.catchUp(runner, "ada");

        new Deliveries(runner, directory::now).deliver(id, (webhook, message) -> {
            webhooks.update("ada", id, Optional.of(true), Optional.empty(), ada);
            return receivers.send(webhook, message);
        });
        assertThat(texts(deliver())).containsExactly("Delete b/1");
        webhooks.update("ada", id, Optional.of(false), Optional.empty(), ada);

        assertThat(texts(deliver())).containsExactlyElementsOf(
                IntStream.rangeClosed(2, 250).mapToObj(number -> "Delete b/" + number).sorted().toList());
    }

    @Test
    void the_receiver_is_told_of_each_kind_of_missing_events() {
        fill("ada/b/large/", 10_001);
        UUID id = watch("ada/b/", EventFilter.ALL);
        put(ada, "ada/b/old", 1);
        passed = Duration.ofDays(400);
        put(ada, "ada/b/young", 2);
        trash.add(path("ada/b/large/"), ada, NONE);
        Fold.catchUp(runner, "ada");
        new LogCleanupJob(runner).step(directory.now());

        assertThat(texts(deliver())).containsExactly("log-expired b/", "Put b/young 2", "folder-too-large b/large/");
        assertThat(webhooks.find("ada", id, ada).progress().missedAt()).isPresent();

        database.execute("INSERT INTO directory.identity (id, encrypted_key, epoch) "
                + "VALUES (gen_random_uuid(), '', 2)");
        assertThat(texts(deliver())).containsExactly("directory-restored b/");
    }

    @Test
    void only_watched_changes_list_their_files() {
        fill("ada/b/", 2_000);
        put(ada, "ada/watched/file", 1);
        watch("ada/watched/", EventFilter.ALL);
        move(ada, "ada/b/", "ada/c/");
        assertThat(database.number("SELECT count(objects) FROM directory.change")).isZero();

        move(ada, "ada/c/", "ada/watched/c/");

        assertThat(database.number("SELECT count(objects) FROM directory.change")).isOne();
    }

    @Test
    void the_rehearsal_of_a_restore_has_no_webhooks() {
        watch("ada/", EventFilter.ALL);
        for (boolean isRehearsal : List.of(false, true)) {
            database.execute("INSERT INTO directory.backup_restore (dump) VALUES (sha256(''))");

            new RestoreRows(runner).finish(List.of(), isRehearsal);

            assertThat(webhooks.list("ada", ada)).hasSize(isRehearsal ? 0 : 1);
        }
    }

    @Test
    void a_space_has_at_most_twenty_webhooks() {
        IntStream.range(0, 20).forEach(_ -> watch("ada/"));

        assertThatThrownBy(() -> watch("ada/")).hasMessageContaining("at most 20");
        assertThat(database.texts("SELECT secret FROM directory.webhook")).noneMatch(one -> one.contains("whsec"));
    }

    @Test
    void private_addresses_are_refused_at_first_and_at_each_delivery() {
        Webhook allowed = webhooks.create(
                receivers.draft(path("ada/"), receiver.url("/").replace("http:", "https:"), List.of()), ada);

        try (Receivers strict = new Receivers(false, KEY, directory::now)) {
            for (String url : List.of("https://localhost/", "https://169.254.169.254/", "https://[::1]/",
                    "https://0x7f.1/", "http://8.8.8.8/", "https://user@8.8.8.8/", "file:///etc/passwd")) {
                assertThatThrownBy(() -> strict.draft(path("ada/"), url, List.of()), url)
                        .extracting("problem").hasToString("MALFORMED");
            }
            assertThat(strict.test(allowed).orElseThrow()).contains("private");
        }
    }

    private UUID watch(String folder, EventFilter... filters) {
        return webhooks.create(receivers.draft(path(folder), receiver.url("/"), List.of(filters)), ada).id();
    }

    /** Fills a folder with empty files that are named by numbers. */
    private void fill(String folder, int files) {
        new Spaces(runner).setQuota("ada", Optional.empty(), ADMIN);
        put(ada, folder + 1, 0);
        database.execute("""
                WITH added AS (
                    INSERT INTO directory.entry (space, parent, key, version, stored_at)
                    SELECT space, parent, number, 1, stored_at FROM directory.entry, generate_series(2, %d) AS number
                     WHERE key = '1' RETURNING entry)
                INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at)
                SELECT space, added.entry, 1, content, media_type, metadata, stored_at FROM directory.version, added"""
                .formatted(files));
        database.execute("DELETE FROM directory.changed_entry");
    }

    /** Delivers with a new instance, as after a restart. */
    private List<Request> deliver() {
        Fold.catchUp(runner, "ada");
        Deliveries deliveries = new Deliveries(runner, directory::now);
        for (UUID id : deliveries.due(directory.now())) {
            boolean hasMore = true;
            while (hasMore) {
                hasMore = deliveries.deliver(id, receivers);
            }
        }
        return receiver.drain();
    }

    private static List<String> texts(List<Request> requests) {
        return requests.stream().map(Request::toString).toList();
    }
}
