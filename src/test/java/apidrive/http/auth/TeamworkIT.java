package apidrive.http.auth;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNetwork;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Secret;
import apidrive.testing.Reply;
import apidrive.testing.Rounds;
import apidrive.testing.TestClient;
import com.google.common.collect.Comparators;
import com.google.common.collect.Streams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Three people, their group and an outsider with links work at random through two nodes of a drive. Each
 * request succeeds exactly if {@link RightsModel} allows it, and all files have the bytes that the model has. For each
 * request, a person picks one of the {@link FileClients}. At the end, the view of each earlier moment, and a rewind to
 * it, equal the model of that moment.
 *
 * <p>{@code -Dapidrive-test.minutes=60} runs for an hour at a gentle pace; {@code -Dapidrive-test.seed} repeats a run.
 */
@Timeout(value = 1, unit = TimeUnit.DAYS)  // apidrive-test.minutes sets its length
class TeamworkIT {
    private static final List<String> PEOPLE = List.of("ada", "ben", "cy");
    private static final int MINUTES = Integer.getInteger("apidrive-test.minutes", 0);
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int MAX_ENTRIES = 30;
    private static final int AUDIT_EVERY = 100;
    private static final int MOMENTS = 40;  // the last ones are kept
    private static final int MOMENT_EVERY = 25;
    private static final Pattern HREF = Pattern.compile("href>/dav/([^<]+)<");

    private final long seed = Long.getLong("apidrive-test.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final RightsModel model = new RightsModel();
    private final Map<String, List<TestClient>> clients = new HashMap<>();
    private final List<String> links = new ArrayList<>();
    private final Map<String, List<FileClient>> fileClients = new HashMap<>();
    /** Counts the allowed and the refused requests of each protocol. */
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private final TreeMap<Instant, Map<String, String>> past = new TreeMap<>();
    private int step;

    @Shared
    private static TestNetwork network;

    @Test
    void no_sequence_of_shares_moves_and_group_changes_gives_more_access() {
        TestClient admin = administrator(network.node(1));
        clients.put("admin", List.of(admin));
        clients.put("outsider", List.of(TestClient.of(network.node(0)), TestClient.of(network.node(1))));
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        for (String name : PEOPLE) {
            TestClient person = invite(admin, name);
            clients.put(name, List.of(person, person.at(network.node(0))));
            fileClients.put(name, connect(name));
        }
        clients.put("clerk", List.of(invite(admin, "clerk")));
        admin.ok("PUT", "/api/admin/accounts/team/members/clerk");
        Stream.of("ada/bucket/", "ada/bucket/a", "ada/bucket/b").forEach(path -> {  // S3 needs a bucket
            model.entries.put(path, path.endsWith("/") ? "" : "first bytes of " + path);
            client("ada").write(FILES + path, model.entries.get(path));
        });
        List<Runnable> actions = List.of(this::add, this::add, this::add, this::change, this::read, this::move,
                this::move, this::delete, this::share, this::share, this::unshare, this::joinOrLeave,
                this::useOtherProtocols);
        Instant end = Instant.now().plus(Duration.ofMinutes(MINUTES));
        while (step < Rounds.of(200, 600) || Instant.now().isBefore(end)) {
            do {
                step++;
                pick(actions).run();
                remember();
                LockSupport.parkNanos(MINUTES == 0 ? 0 : PAUSE.toNanos());
            } while (step % AUDIT_EVERY != 0);
            audit();
        }
        LoggerFactory.getLogger(getClass()).warn("seed={} steps={} requests={}", seed, step, outcomes);
        assertThat(outcomes).containsKeys("Native allowed", "Native refused");
        past.forEach((moment, entries) -> assertFiles("at=" + moment, entries));
        past.descendingMap().forEach(this::rewind);
    }

    /** Returns a person's clients for each protocol and node. None of them deletes for good. */
    private List<FileClient> connect(String name) {
        String credentials = "/api/drive/account/credentials";
        String password = client(name).ok("POST", credentials, "Kind", "app-password", "Name", "a").text("Secret")
                .orElseThrow();
        String token = credential(client(name), "token");
        Document key = client(name).ok("POST", credentials, "Kind", "access-key", "Name", "a");
        return clients.get(name).stream().<FileClient>flatMap(person -> Stream.of(
                new FileClients.Native(person.signedOut().basic(password), path -> FILES + path),
                new FileClients.Dav(person.signedOut().basic(password), name, model),
                new FileClients.Cloudstrype(person.signedOut().bearer(token), name, model, this::uid),
                new FileClients.S3(person.signedOut(), name, model, key))).toList();
    }

    /** The clerk is always a member of the group, and does nothing else. */
    private String uid(String path) {
        String space = FileClients.space(path);
        return client(space.equals("team") ? "clerk" : space).get("/api/filesystem/info?depth=0&space=" + space
                + "&path=" + FileClients.inSpace(path)).document().text("id").orElseThrow();
    }

    private void add() {
        String folder = folder();
        String actor = actor(folder);
        boolean isFolder = random.nextInt(3) == 0;
        String path = folder + "no" + step + (isFolder ? "/" : "");
        String content = isFolder ? "" : content();
        if (model.entries.size() < MAX_ENTRIES && send(actor, client -> client.reachesNew(path),
                client -> client.add(path, content), model.allows(actor, path, "add")).isPresent()) {
            model.entries.put(path, content);
        }
    }

    private void change() {
        file().ifPresent(path -> {
            String actor = actor(path);
            String content = content();
            if (send(actor, client -> client.reaches(path), client -> client.change(path, content),
                    model.allows(actor, path, "change")).isPresent()) {
                model.entries.put(path, content);
            }
        });
    }

    private void read() {
        String path = pick(model.entries.keySet());
        read(actor(path), path);
    }

    private void read(String actor, String path) {
        boolean isFolder = path.endsWith("/");
        send(actor, client -> client.reaches(path), client -> client.read(path),
                model.allows(actor, path, isFolder ? "see" : "read")).filter(_ -> !isFolder)
                .ifPresent(text -> assertThat(text).as("seed %d, %s", seed, path).isEqualTo(model.entries.get(path)));
    }

    private void move() {
        String from = pick(model.entries.keySet());
        String folder = folder();
        if (isTop(from) || RightsModel.contains(from, folder)) {
            return;
        }
        String actor = pick(PEOPLE);
        String to = folder + "no" + step + (from.endsWith("/") ? "/" : "");
        boolean isRename = from.matches(Pattern.quote(folder) + "[^/]+/?");
        boolean isAllowed = model.allows(actor, from, "change")
                && (isRename || model.allows(actor, from, "read", "delete") && model.allows(actor, to, "add"))
                && model.allows(actor, to, "see");
        if (send(actor, client -> client.canMove(from, to), client -> client.move(from, to), isAllowed).isPresent()) {
            if (!FileClients.space(from).equals(FileClients.space(to))) {
                model.endSharesForMove(from, to);
            }
            model.move(from, to);
        }
    }

    private void delete() {
        String path = pick(model.entries.keySet());
        String actor = actor(path);
        boolean isFolderOfLink = path.endsWith("/") && url(actor, path).equals(actor + "/");
        boolean isAllowed = model.allows(actor, path, "delete") && !isFolderOfLink;
        if (!isTop(path)
                && send(actor, client -> client.reaches(path), client -> client.delete(path), isAllowed).isPresent()) {
            model.delete(path);
        }
    }

    private void share() {
        String actor = pick(PEOPLE);
        String path = pick(model.entries.keySet());
        String with = pick(List.of("ada", "ben", "cy", "team", "everybody", "link", "link"));
        List<String> rights = RightsModel.ALL.stream()
                .filter(right -> random.nextBoolean() && (path.endsWith("/") || !right.equals("add"))).toList();
        if (rights.isEmpty() || path.startsWith(with + "/")) {
            return;
        }
        String[] parts = path.split("/", 2);
        Reply answer = client(actor).json("POST", "/api/drive/shares", "Space", parts[0], "Path",
                parts[1], "Rights", rights, Set.of("everybody", "link").contains(with) ? "Kind" : "With", with);
        if (check(answer, actor, model.owns(actor, path))) {
            Document share = answer.document();
            Optional<String> link = share.text("Url").map(url -> URI.create(url).getPath());
            link.ifPresent(links::add);
            model.shares.removeIf(old -> old.path().equals(path) && old.subject().equals(with));
            model.shares.add(new RightsModel.Share(share.text("Id").orElseThrow(), path, link.orElse(with),
                    Set.copyOf(rights), actor));
        }
    }

    private void unshare() {
        if (!model.shares.isEmpty()) {
            RightsModel.Share share = pick(model.shares);
            String actor = pick(PEOPLE);
            if (check(client(actor).json("DELETE", "/api/drive/shares/" + share.id()), actor,
                    model.owns(actor, share.path()))) {
                model.shares.remove(share);
            }
        }
    }

    private void joinOrLeave() {
        String person = pick(PEOPLE);
        boolean joins = random.nextInt(3) > 0;
        client("admin").ok(joins ? "PUT" : "DELETE", "/api/admin/accounts/team/members/" + person);
        if (joins) {
            model.members.add(person);
        } else {
            model.leave(person);
        }
    }

    /** Protocols without folders must neither find nor delete a private file, even if they store the same bytes. */
    private void useOtherProtocols() {
        file().ifPresent(path -> {
            TestClient client = client(pick(List.of("ada", "ben", "cy", "outsider")));
            byte[] bytes = model.entries.get(path).getBytes(UTF_8);
            String dtfc = "/" + hash("SHA-512", bytes);
            String object = "/api/drive/object/" + hash("SHA-256", bytes);
            List<String> urls = List.of(dtfc, object, "/fetch/" + hash("SHA-1", bytes),
                    "/api/drive/chunk/" + Chunk.of(bytes).id());
            urls.forEach(url -> check(client.get(url), "by hash", false));

            TestClient uploader = client.with("Apidrive-Secret", Secret.random());
            Stream.of("PUT /copy.txt", "POST /upload", "PUT /api/drive/object").map(text -> text.split(" "))
                    .forEach(request -> check(uploader.call(request[0], request[1], bytes), "uploader", true));
            urls.forEach(url -> assertThat(client.get(url).bytes()).as(url).isEqualTo(bytes));
            check(client("outsider").delete(object), "outsider", false);
            Stream.of(dtfc, object).forEach(url -> check(uploader.delete(url), "uploader", true));

            assertThat(client("admin").get(FILES + path).bytes()).isEqualTo(bytes);
            model.entries.put(path, content());  // the old bytes are public now
            assertThat(client("admin").write(FILES + path, model.entries.get(path))).isBetween(200, 204);
        });
    }

    /** Compares all files, all access and all links with the model. */
    private void audit() {
        model.entries.forEach((path, content) -> {
            Stream.of("ada", "ben", "cy", "outsider").forEach(actor -> read(actor, path));
            assertThat(client("admin").read(FILES + path)).as("seed %d, %s", seed, path)
                    .startsWith(path.endsWith("/") ? "{\"Entries\"" : content);
        });
        assertThat(Stream.of("ada/", "team/").mapToInt(space -> 1 + client("admin")
                .ok("GET", FILES + space + "?recursive").get("Entries", List.class).orElseThrow().size()).sum())
                .as("entries, seed %d", seed).isEqualTo(model.entries.size());
        PEOPLE.forEach(this::auditDav);
        links.forEach(link ->
                check(client(link).get(link + "?info"), link, share(link).filter(model::works).isPresent()));
        links.removeIf(link -> share(link).isEmpty());
    }

    private void remember() {
        if (step % MOMENT_EVERY == 0) {
            Instant moment = Comparators.max(network.node(0).now(), network.node(1).now());
            await().until(() -> network.node(0).now().isAfter(moment) && network.node(1).now().isAfter(moment));
            past.put(moment, new TreeMap<>(model.entries));
        }
        if (past.size() > MOMENTS) {
            past.pollFirstEntry();
        }
    }

    private void rewind(Instant moment, Map<String, String> entries) {
        for (String space : List.of("ada/", "team/")) {
            client("admin").ok("POST", FILES + space + "?rewind=" + moment);
            await().until(() -> client("admin").get(FILES + space + "?rewind").one("IsFinished").equals("true"));
        }
        assertFiles("", entries);
    }

    /** Compares all paths and bytes that requests with this query return. */
    private void assertFiles(String query, Map<String, String> expected) {
        Map<String, String> found = new TreeMap<>();
        for (String space : List.of("ada/", "team/")) {
            found.put(space, "");
            Reply listing = client("admin").get(FILES + space + "?recursive&" + query);
            Streams.forEachPair(listing.all("Entries.Name").stream(), listing.all("Entries.Kind").stream(),
                    (name, kind) -> found.put(space + name + (kind.equals("folder") ? "/" : ""),
                            kind.equals("folder") ? "" : client("admin").read(FILES + space + name + "?" + query)));
        }
        assertThat(found).as("seed %d, query '%s'", seed, query).isEqualTo(expected);
    }

    /** In folders that the person may not see, WebDAV lists only the way to the person's shares. */
    private void auditDav(String person) {
        FileClient dav = pick(fileClients.get(person).stream().filter(FileClients.Dav.class::isInstance).toList());
        model.entries.keySet().stream().filter(path -> path.endsWith("/") && !dav.reaches(path)).forEach(folder ->
                assertThat(HREF.matcher(dav.read(folder).text()).results().map(href -> href.group(1)))
                        .as("seed %d, %s lists %s", seed, person, folder)
                        .allMatch(path -> model.hasRightWithin(person, path)));
    }

    /** Sends a request through one of the actor's clients that can send it. Returns the body, if it is allowed. */
    private Optional<String> send(String actor, Predicate<FileClient> canSend,
            Function<FileClient, Reply> request, boolean isAllowed) {
        FileClient client = pick(fileClients.getOrDefault(actor, List.of(
                new FileClients.Native(client(actor), path -> url(actor, path)))).stream().filter(canSend).toList());
        Reply answer = request.apply(client);
        outcomes.merge(client.getClass().getSimpleName() + (isAllowed ? " allowed" : " refused"), 1, Integer::sum);
        return check(answer, actor, isAllowed) ? Optional.of(answer.text()) : Optional.empty();
    }

    private boolean check(Reply answer, String actor, boolean isAllowed) {
        assertThat(answer.status()).as("seed %d, step %d, %s: %s %s", seed, step, actor, answer, answer.text())
                .isIn(isAllowed ? List.of(200, 201, 204, 207) : List.of(401, 403, 404, 409, 412));
        return isAllowed;
    }

    /** A person, or a link to the path or to a folder above it. */
    private String actor(String path) {
        return pick(Stream.concat(PEOPLE.stream(), links.stream().filter(link ->
                share(link).filter(share -> RightsModel.contains(share.path(), path)).isPresent())).toList());
    }

    private Optional<RightsModel.Share> share(String link) {
        return model.shares.stream().filter(share -> link.startsWith("/s/") && share.subject().equals(link)).findAny();
    }

    private String url(String actor, String path) {
        return share(actor).map(link -> actor + "/" + path.substring(link.path().length())).orElse(FILES + path);
    }

    private TestClient client(String actor) {
        return pick(clients.getOrDefault(actor, clients.get("outsider")));
    }

    private String folder() {
        return pick(model.entries.keySet().stream().filter(path -> path.endsWith("/")).toList());
    }

    private Optional<String> file() {
        return Optional.of(pick(model.entries.keySet())).filter(path -> !path.endsWith("/"));
    }

    private String content() {
        return "written at step " + step + ".";
    }

    private <T> T pick(Collection<T> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }

    private static boolean isTop(String path) {
        return path.indexOf('/') == path.length() - 1;
    }

    private static String hash(String algorithm, byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
