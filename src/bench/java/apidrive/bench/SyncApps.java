package apidrive.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.measure.Cpu;
import apidrive.bench.measure.Markdown;
import apidrive.bench.server.Testbed;
import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Members;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import com.zaxxer.hikari.HikariDataSource;

/**
 * What sync apps cost: the listings after one change in a large tree, and many apps that wait for a change. Each of
 * these has an account of its own, and is in a group with nine others.
 */
public record SyncApps(Testbed testbed) implements Section {
    private static final String DATABASE = "bench_sync";
    private static final int APPS = 1_000;
    private static final int GROUP_SIZE = 10;
    private static final int WARM_UP_POLLS = 30_000;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);
    private static final int INTERVALS = 3;
    private static final int MAX_FOLD_SECONDS = 300;
    private static final String UNCOUNTED = "SELECT count(*) FROM directory.changed_entry";
    private static final double TARGET_CORES = 0.1;
    public static final String FILES = "/remote.php/dav/files/";
    private static final String USER = "/ocs/v1.php/cloud/user?format=json";
    public static final byte[] ONLY_TAG = """
            <d:propfind xmlns:d="DAV:"><d:prop><d:getetag/></d:prop></d:propfind>""".getBytes(US_ASCII);
    private static final Pattern FOLDER_AND_TAG = Pattern.compile("<d:href>([^<]*/)</d:href>.*?<d:getetag>([^<]*)<");

    /** 10 folders of 100 folders of 100 files. */
    private static final String ENTRIES = """
            WITH outer_folder AS (
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, number || '/', now()
                  FROM directory.entry JOIN directory.space USING (space), generate_series(1, 10) AS number
                 WHERE name = 'ada' AND key = '/' RETURNING space, entry),
            inner_folder AS (
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, number || '/', now() FROM outer_folder, generate_series(1, 100) AS number
                RETURNING space, entry)
            INSERT INTO directory.entry (space, parent, key, version, stored_at)
            SELECT space, entry, number || '.txt', 1, now() FROM inner_folder, generate_series(1, 100) AS number""";

    @Override
    public List<String> names() {
        return List.of("files: sync apps");
    }

    @Override
    public String measure() throws Exception {
        SpaceClient ada = new SpaceClient(testbed.jetty("sync", DATABASE, "--registration=true").get());
        return "### Sync apps\n\n" + measureChange(ada) + "\n" + measureIdle(ada);
    }

    private Markdown measureChange(SpaceClient ada) throws Exception {
        testbed.databases().execute(DATABASE, ENTRIES, ManyKeys.CONTENTS, ManyKeys.VERSIONS, "VACUUM ANALYZE");
        for (int second = 0; second < MAX_FOLD_SECONDS && testbed.databases().number(DATABASE, UNCOUNTED) > 0;
                second++) {
            TimeUnit.SECONDS.sleep(1);
        }
        Markdown table = new Markdown("100,000 files in 1,011 folders", "listings", "s");
        Map<String, String> tags = new HashMap<>();
        try (HttpConnection connection = new HttpConnection(ada.node().port())) {
            addSync(table, "the first sync", ada, connection, tags);
            addSync(table, "no change", ada, connection, tags);
            connection.exchange(ada.request("PUT", FILES + "ada/5/50/50.txt", ada.basic(), "text/plain", ONLY_TAG));
            addSync(table, "one file has changed, two folders down", ada, connection, tags);
        }
        return table;
    }

    /** Lists the top, and each folder whose tag has changed, as the desktop app does. */
    private static void addSync(Markdown table, String what, SpaceClient client, HttpConnection connection,
            Map<String, String> tags) throws IOException {
        long start = System.nanoTime();
        int listings = 0;
        for (Deque<String> open = new ArrayDeque<>(List.of(FILES + "ada/")); !open.isEmpty(); listings++) {
            connection.exchange(client.request("PROPFIND", open.pop(), client.basic(), "text/xml", new byte[0]));
            FOLDER_AND_TAG.matcher(new String(connection.body(), UTF_8)).results().skip(1)
                    .filter(folder -> !folder.group(2).equals(tags.put(folder.group(1), folder.group(2))))
                    .forEach(folder -> open.add(folder.group(1)));
        }
        table.row(what, Markdown.format("%,d", listings), Markdown.format("%.2f", (System.nanoTime() - start) / 1e9));
    }

    private Markdown measureIdle(SpaceClient client) throws Exception {
        List<List<byte[]>> polls = createApps(client);
        for (int poll = 0; poll < WARM_UP_POLLS; poll++) {
            poll(client, polls.get(poll % APPS));
        }
        testbed.databases().execute(DATABASE, "VACUUM ANALYZE", "CHECKPOINT");
        Markdown table = new Markdown("waiting for changes", "node, cores", "PostgreSQL, cores", "the apps' share");
        Cpu.Meter meter = new Cpu.Meter(List.of(client.node()), testbed.databases().pid());
        Cpu without = runIdle(meter, client, Collections.nCopies(APPS, List.of()));
        Cpu with = runIdle(meter, client, polls);
        Cpu added = with.minus(without);
        return table.row("no app", cores(without.server()), cores(without.database()), "")
                .row(Markdown.format("%,d apps", APPS), cores(with.server()), cores(with.database()),
                        cores(added.server() + added.database()) + ", " + Markdown.atMost(TARGET_CORES,
                                share(added.server() + added.database()), "%.1f"));
    }

    /** Spreads the polls evenly over each interval. */
    private static Cpu runIdle(Cpu.Meter meter, SpaceClient client, List<List<byte[]>> polls) throws Exception {
        Cpu before = meter.read();
        long start = System.nanoTime();
        for (int poll = 0; poll < INTERVALS * APPS; poll++) {
            TimeUnit.NANOSECONDS.sleep(start + poll * POLL_INTERVAL.toNanos() / APPS - System.nanoTime());
            poll(client, polls.get(poll % APPS));
        }
        return meter.read().minus(before);
    }

    /** Each poll has a new connection, because the node closes an idle one about then. */
    private static void poll(SpaceClient client, List<byte[]> requests) throws IOException {
        if (!requests.isEmpty()) {
            try (HttpConnection connection = new HttpConnection(client.node().port())) {
                for (byte[] request : requests) {
                    connection.exchange(request);
                }
            }
        }
    }

    /** Returns the two requests that each app repeats. */
    private List<List<byte[]>> createApps(SpaceClient client) throws Exception {
        Audit.Actor actor = new Audit.Actor("bench", "127.0.0.1/32");
        List<List<byte[]>> polls = new ArrayList<>();
        try (HikariDataSource pool = testbed.databases().pool(DATABASE, 1)) {
            Database database = new Database(pool);
            Accounts accounts = new Accounts(database);
            for (int app = 0; app < APPS; app++) {
                String group = "group" + app / GROUP_SIZE;
                if (app % GROUP_SIZE == 0) {
                    accounts.create(new Accounts.Draft(group, Optional.empty(), true, false, Optional.empty()), actor);
                }
                Account person =
                        accounts.create(Accounts.Draft.person("app" + app, Optional.empty(), Optional.empty()), actor);
                database.run(connection -> Members.add(connection, group, person.name(), actor));
                String password = database.inTransaction(connection -> Credentials.create(connection,
                        new Credential.Draft(Optional.of(person.id()), Credential.Kind.APP_PASSWORD, "app", false,
                                Optional.empty()))).text();
                Map<String, String> headers = Map.of("Depth", "0", "Authorization", "Basic "
                        + Base64.getEncoder().encodeToString((person.name() + ":" + password).getBytes(US_ASCII)));
                polls.add(List.of(client.request("PROPFIND", FILES + person.name(), headers, "text/xml", ONLY_TAG),
                        client.request("GET", USER, headers, "text/xml", new byte[0])));
            }
        }
        return polls;
    }

    private static String cores(long micros) {
        return Markdown.format("%.3f", share(micros));
    }

    private static double share(long micros) {
        return micros * 1e3 / (INTERVALS * POLL_INTERVAL.toNanos());
    }
}
