package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.TokenText;
import apidrive.testing.Reply;
import apidrive.testing.Rounds;
import apidrive.testing.TestClient;
import com.google.common.collect.Sets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Three people change two groups at random, through the sync apps' protocol, S3, WebDAV and the browser's API. Then
 * one person, or one app password, is undone. The model knows only the listings before and after each request. Each
 * write has a size of its own. Only a thorough run draws a new seed; {@code -Dapidrive-test.seed} repeats it.
 */
class UndoModelTest {
    private static final List<String> SPACES = List.of("team", "side");

    private enum Protocol { SYNC, WEBDAV, S3, BROWSER }

    private record Person(String name, TestS3 account, String password, S3Client s3) {
    }

    /** A file or folder; a folder has the size -1. The path begins with the space. */
    private record Item(String path, long size, String storedAt) {
        boolean isFolder() {
            return size < 0;
        }

        String version() {
            return size + " " + storedAt;
        }
    }

    private final long seed = Long.getLong("apidrive-test.seed", Rounds.of(1, new Random().nextInt()));
    private final Random random = new Random(seed);
    private final TestNode node = TestNode.start();
    private final TestClient admin = administrator(node);
    private final List<Person> people = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();
    private final Set<Protocol> effective = new HashSet<>();
    private int lastSize;

    /** By space and id: what exists, what has ever existed, and what others have changed in this round. */
    private Map<String, Item> items = Map.of();
    private final Set<String> everSeen = new HashSet<>();
    private final Set<String> changedByOthers = new HashSet<>();
    private final Set<String> versions = new HashSet<>();
    private final Set<String> pathsOfOthers = new HashSet<>();
    /** The size that others have last written in this round, unless others have deleted the file since. */
    private final Map<String, Long> lastOfOthers = new HashMap<>();

    @AfterEach
    void close() {
        people.forEach(person -> person.s3().close());
        people.forEach(person -> person.account().close());
        node.close();
    }

    @Test
    void one_actor_is_undone_and_the_work_of_the_others_stays() {
        List<TestS3> accounts = Stream.of("ada", "bob", "eve").map(name -> TestS3.on(node, name)).toList();
        SPACES.forEach(space -> createGroup(admin, space, "ada", "bob", "eve"));
        for (TestS3 account : accounts) {
            people.add(new Person(account.person().get("/api/drive/session").one("Account"), account,
                    appPassword(account.person()), account.limitedClient("Space", "team")));
        }
        for (int round = 0; round < Rounds.of(20, 150); round++) {
            requests.add("round " + round);
            playAndUndo();
            requests.clear();
        }
        assertThat(effective).containsExactlyInAnyOrder(Protocol.values());
    }

    private void playAndUndo() {
        Stream.of("top0/", "top1/").forEach(bucket -> admin.put(FILES + "team/" + bucket, ""));
        for (int step = 0; step < 6; step++) {
            change(pick(people), Protocol.BROWSER);
            everSeen.addAll(list().keySet());
        }
        observe(false);
        Stream.of(changedByOthers, pathsOfOthers, lastOfOthers.keySet()).forEach(Set::clear);
        Map<String, Item> start = items;
        Set<String> earlier = Set.copyOf(everSeen);
        Instant moment = node.now();
        Person culprit = pick(people);
        boolean isPerson = random.nextBoolean();
        for (int step = 5 + random.nextInt(25); step > 0; step--) {
            Person person = random.nextInt(3) == 0 ? culprit : pick(people);
            Protocol protocol = pick(List.of(Protocol.values()));
            boolean isActor =
                    person == culprit && (isPerson || protocol == Protocol.SYNC || protocol == Protocol.WEBDAV);
            requests.add(isActor ? "\nactor:" : "\nother:");
            change(person, protocol);
            if (observe(isActor)) {
                effective.add(protocol);
            }
        }

        TestClient browser = culprit.account().person();
        String actor = isPerson ? culprit.name() : TokenText.parse(culprit.password()).orElseThrow().id().toString();
        Map<String, Long> beforeUndo = tree();
        List<Reply> undos = SPACES.stream().map(space -> undo(browser, space, moment, actor)).toList();
        requireUndone(start, earlier, list());
        Map<String, Long> afterUndo = tree();
        for (int space = 0; space < SPACES.size(); space++) {
            if (!undos.get(space).one("Steps").equals("0")) {
                undo(browser, SPACES.get(space), undos.get(space).one("UndoTo"), undos.get(space).one("Id"));
            }
        }
        assertThat(tree()).as(describe("the undo of the undo")).isEqualTo(beforeUndo);
        for (int again = 0; again < 2; again++) {
            SPACES.forEach(space -> undo(browser, space, moment, actor));
            assertThat(tree()).as(describe("the same undo again")).isEqualTo(afterUndo);
        }
    }

    private void requireUndone(Map<String, Item> start, Set<String> earlier, Map<String, Item> now) {
        start.forEach((id, was) -> {
            if (!was.isFolder() && !changedByOthers.contains(id)) {
                assertThat(now.get(id)).as(describe("the content of " + was)).isNotNull()
                        .extracting(Item::size).isEqualTo(was.size());
                if (!pathsOfOthers.contains(was.path()) && start.entrySet().stream().noneMatch(above ->
                        was.path().startsWith(above.getValue().path()) && changedByOthers.contains(above.getKey()))) {
                    assertThat(now.get(id).path()).as(describe("the place")).isEqualTo(was.path());
                }
            }
        });
        now.forEach((id, item) -> assertThat(item.isFolder() || earlier.contains(id) || changedByOthers.contains(id))
                .as(describe("the actor's new file " + item + " is still there")).isTrue());
        lastOfOthers.forEach((id, size) -> assertThat(now.get(id)).as(describe("another's version " + size))
                .isNotNull().extracting(Item::size).isEqualTo(size));
    }

    private Reply undo(TestClient client, String space, Object moment, String actor) {
        client.post(FILES + space + "/?rewind=" + moment + "&by=" + actor).ok();
        await().pollDelay(Duration.ZERO)
                .until(() -> client.get(FILES + space + "/?rewind").one("IsFinished").equals("true"));
        Reply status = client.get(FILES + space + "/?rewind");
        assertThat(status.one("Skipped")).as(describe("skipped steps")).isEqualTo("0");
        return status;
    }

    /** Notes what the last request has changed, and returns whether it has changed anything. */
    private boolean observe(boolean isActor) {
        Map<String, Item> before = items;
        items = list();
        for (String id : isActor ? Set.<String>of() : Sets.union(before.keySet(), items.keySet())) {
            Item was = before.get(id);
            Item now = items.get(id);
            if (!Objects.equals(was, now)) {
                changedByOthers.add(id);
                if (now == null) {
                    lastOfOthers.remove(id);
                } else {
                    pathsOfOthers.add(now.path());
                    if (!now.isFolder() && !versions.contains(now.version())) {
                        lastOfOthers.put(id, now.size());
                    }
                }
            }
        }
        everSeen.addAll(items.keySet());
        items.values().forEach(item -> versions.add(item.version()));
        return !items.equals(before);
    }

    private void change(Person person, Protocol protocol) {
        boolean isFolder = protocol != Protocol.S3 && random.nextInt(3) == 0;
        String from = existing(isFolder);
        String to = random.nextInt(3) == 0 && !isFolder ? from + ".tmp" : anyPath(isFolder);
        String verb = pick(isFolder ? List.of("MOVE", "MOVE", "COPY", "DELETE", "RESTORE")
                : List.of("PUT", "PUT", "PUT", "NEW", "NEW", "MOVE", "MOVE", "COPY", "DELETE", "DELETE"));
        requests.add(protocol + " " + verb + " " + from + " " + to);
        String method = verb.equals("NEW") ? "PUT" : verb;
        String path = verb.equals("NEW") ? to : from;
        byte[] body = new byte[method.equals("PUT") ? 1 + lastSize++ % 4_000 : 0];
        TestClient app = TestClient.of(node).basic(person.password());
        switch (protocol) {
            case SYNC -> byWebDav(app, "/remote.php/dav/files/" + person.name() + "/", method, path, to, body);
            case WEBDAV -> byWebDav(app, "/dav/", method, path, to, body);
            case S3 -> byS3(person.s3(), method, path, to, body);
            case BROWSER -> byApi(person.account().person(), method, encoded(path), encoded(to), body);
        }
    }

    private static String encoded(String path) {
        return path.replace(" ", "%20");
    }

    private void byWebDav(TestClient app, String root, String method, String path, String to, byte[] body) {
        if (!method.equals("RESTORE")) {
            note(app.call(method, root + encoded(path), body, "Destination", app.uri(root + encoded(to)).toString()));
        }
    }

    private void byS3(S3Client s3, String method, String path, String to, byte[] body) {
        String[] source = path.split("/", 3);
        String[] target = to.split("/", 3);
        try {
            if (method.equals("PUT")) {
                s3.putObject(put -> put.bucket(source[1]).key(source[2]), RequestBody.fromBytes(body));
            } else if (method.equals("DELETE")) {
                s3.deleteObject(delete -> delete.bucket(source[1]).key(source[2]));
            } else {
                s3.copyObject(copy -> copy.sourceBucket(source[1]).sourceKey(source[2]).destinationBucket(target[1])
                        .destinationKey(target[2]));
            }
        } catch (S3Exception refused) {
            assertThat(refused.statusCode()).as(describe("an answer of S3")).isIn(400, 404);
            requests.add(Integer.toString(refused.statusCode()));
        }
    }

    private void byApi(TestClient browser, String method, String path, String to, byte[] body) {
        String target = to.split("/", 2)[1] + "&overwrite&space=" + to.split("/")[0];
        List<String> trash = browser.get(FILES + "team/?trash").all("Entries.Number");
        note(switch (method) {
            case "PUT" -> browser.put(FILES + path, body);
            case "MOVE" -> browser.post(FILES + path + "?move=" + target);
            case "COPY" -> browser.post(FILES + path + "?copy=" + target);
            case "DELETE" -> browser.post(FILES + path + "?trash");
            default -> browser.post(FILES + "team/?restore="
                    + (trash.isEmpty() ? "0" : trash.get(random.nextInt(Math.min(4, trash.size())))));
        });
    }

    private void note(Reply reply) {
        assertThat(reply.status()).as(describe(reply.toString())).isLessThan(500).isNotEqualTo(401);
        requests.add(Integer.toString(reply.status()));
    }

    /** The buckets themselves stay, and so does the depth of the tree. */
    private String existing(boolean isFolder) {
        List<String> paths = items.values().stream().filter(item -> item.isFolder() == isFolder).map(Item::path)
                .filter(path -> path.split("/").length > 2).sorted().toList();
        return paths.isEmpty() ? anyPath(isFolder) : pick(paths);
    }

    private String anyPath(boolean isFolder) {
        return pick(List.of("team/top0/", "team/top0/", "team/top0/", "team/top1/", "side/top0/"))
                + pick(List.of("", "", "d0/", "d1/", "d0/d1/"))
                + (isFolder ? "d" + random.nextInt(3) + "/" : "f" + random.nextInt(3));
    }

    private Map<String, Item> list() {
        Map<String, Item> all = new HashMap<>();
        for (String space : SPACES) {
            Document page = admin.get(FILES + space + "/?recursive&limit=10000").ok();
            for (Document entry : page.documents("Entries")) {
                String path = space + "/" + entry.text("Name").orElseThrow();
                all.put(space + entry.text("Id").orElseThrow(),
                        entry.text("Kind").orElseThrow().equals("folder") ? new Item(path + "/", -1, "")
                                : new Item(path, entry.number("Size").orElseThrow(),
                                        entry.text("StoredAt").orElseThrow()));
            }
        }
        return all;
    }

    private Map<String, Long> tree() {
        return new TreeMap<>(list().values().stream().collect(Collectors.toMap(Item::path, Item::size)));
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private String describe(String what) {
        return what + "; seed " + seed + ", " + String.join(" ", requests);
    }
}
