package apidrive.common.sql;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** The columns of the views are an interface: existing ones must stay, and new ones are appended. */
class ViewsTest {
    private static final String READER = "views_reader";
    private static final Map<String, String> COLUMNS = Map.ofEntries(
            entry("chunks", "id uuid, size int4, sha256 text, stored_at timestamptz, leased_until timestamptz, "
                    + "is_pinned bool, "
                    + "damaged_at timestamptz, checked_at timestamptz, expiry_partition int4, copies int2"),
            entry("expiry_calendar", "day date, chunks int8, bytes int8, room int8"),
            entry("expiry_partitions",
                    "expiry_partition int4, starts_at timestamptz, ends_at timestamptz, partition text, bytes int8"),
            entry("slots", "used int8, bytes int8, deferred_deletes int8"),
            entry("pins", "pin uuid, chunk uuid"),
            entry("shared", "chunks int8, bytes int8, logical_bytes int8"),
            entry("blocks", "chunk uuid, since timestamptz, has_bytes bool"),
            entry("heal_queue",
                    "chunk uuid, node uuid, copies_known int4, attempts int4, created_at timestamptz, "
                    + "due_at timestamptz, last_error text"),
            entry("under_replicated", "chunk uuid, missing int8, known int4"),
            entry("copies", "wanted int2, known int2, chunks int8, at timestamptz"),
            entry("risk", "server uuid, url text, state text, chunks int8, at timestamptz"),
            entry("partitions", "complete int2, partitions int4, chunks int8, at timestamptz"),
            entry("comparisons", "server uuid, at timestamptz, different int4, error text"),
            entry("consumers",
                    "client cidr, period_start timestamptz, chunks int8, has_own_limit bool, own_limit int8"),
            entry("audit", "number int8, at timestamptz, actor text, client cidr, action text, subject text, outcome "
                    + "text, server text"),
            entry("objects",
                    "root uuid, size int8, sha1 text, sha256 text, sha512 text, media_type text, file_name text, "
                    + "stored_at timestamptz"),
            entry("unreachable_owners", "owner uuid, since timestamptz, url text, chunks int8"),
            entry("files", "space text, path text, size int8, versions int8, media_type text, modified_at "
                    + "timestamptz, stored_at "
                    + "timestamptz, id int8, sha256 text, author text, tags _text, s3_tags jsonb, metadata jsonb"),
            entry("versions", "space text, path text, file_id int8, version int4, is_current bool, size int8, "
                    + "sha256 text, author text, sender text, media_type text, stored_at timestamptz, "
                    + "replaced_at timestamptz, s3_tags jsonb, metadata jsonb, retain_until timestamptz, "
                    + "has_legal_hold bool"),
            entry("changes", "space text, space_number int4, position int8, changed_at timestamptz, action text, "
                    + "path text, old_path text, file_id int8, is_folder bool, files int8, actor text, account text, "
                    + "credential_id uuid, credential text, address cidr, detail text"),
            entry("reads", "read_at timestamptz, space text, path text, file_id int8, account text, "
                    + "credential_id uuid, credential text, link_id uuid, address cidr"),
            entry("members", "group_name text, account text, role text, is_disabled bool"),
            entry("rights", "kind text, account text, space text, path text, is_prefix bool, may_see bool, "
                    + "may_read bool, may_add bool, may_change bool, may_delete bool, reason text, group_name text, "
                    + "share_id uuid, address text, ends_at timestamptz"),
            entry("accounts", "name text, display_name text, is_group bool, is_administrator bool, is_disabled bool, "
                    + "quota int8, files int8, current_bytes int8, bytes int8"),
            entry("shares", "id uuid, space text, path text, kind text, recipient text, may_read bool, may_add bool, "
                    + "may_change bool, may_delete bool, has_password bool, downloads int8, max_downloads int4, "
                    + "creator text, created_at timestamptz, ends_at timestamptz"),
            entry("damaged_files",
                    "space text, path text, version int4, is_current bool, state text, known int4, wanted int4"),
            entry("files_at_risk", "server uuid, url text, space text, path text, version int4, is_current bool"),
            entry("copy_reports", "server uuid, url text, at timestamptz, is_reachable bool, is_complete bool"),
            entry("spaces", "name text, files int8, bytes int8, in_trash int8"),
            entry("stores", "id uuid, name text, kind text, space text, zone text, is_draining bool, capacity int8, "
                    + "used int8, pieces int8, bytes int8, failing_since timestamptz, error text"),
            entry("incomplete_stripes", "space text, content uuid, piece_set uuid, stripe int4, needed int4, "
                    + "available int4, wanted int4, space_number int4"),
            entry("peers", "id uuid, url text, zone text, group_name text, state text, since timestamptz, "
                    + "slots int8, weight int8, preferred bool, version text, sequence int8, is_this_node bool, "
                    + "role text"));
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        for (String text : List.of("one", "two two")) {
            TestClient.of(node).put("/api/drive/chunk", text);
        }
        node.database().execute("CREATE ROLE " + READER + " LOGIN");
        node.database().execute("GRANT USAGE ON SCHEMA apidrive_view TO " + READER);
        node.database().execute("GRANT SELECT ON ALL TABLES IN SCHEMA apidrive_view TO " + READER);
    }

    @AfterAll
    static void stop() {
        node.database().execute("DROP OWNED BY " + READER);
        node.database().execute("DROP ROLE " + READER);
        node.close();
    }

    @Test
    void keep_their_existing_columns_in_order() throws SQLException {
        for (Map.Entry<String, String> view : COLUMNS.entrySet()) {
            assertThat(rows(
                    "SELECT column_name || ' ' || udt_name FROM information_schema.columns WHERE table_schema = "
                    + "'apidrive_view' AND table_name = '" + view.getKey() + "' ORDER BY ordinal_position"))
                    .as(view.getKey()).startsWith(view.getValue().split(", "));
        }
        assertThat(rows("SELECT table_name::text FROM information_schema.views WHERE table_schema = 'apidrive_view'"))
                .as("every view is listed here").containsExactlyInAnyOrderElementsOf(COLUMNS.keySet());
    }

    @Test
    void show_stored_chunks_their_expiry_and_their_clients() throws SQLException {
        assertThat(rows("SELECT size || ' ' || is_pinned || ' ' || length(sha256) FROM apidrive_view.chunks ORDER BY "
                + "size"))
                .containsExactly("3 false 64", "7 false 64");
        assertThat(rows("SELECT chunks || ' ' || bytes || ' ' || room FROM apidrive_view.expiry_calendar"))
                .containsExactly("2 10 131072");
        assertThat(rows("SELECT used || ' ' || bytes FROM apidrive_view.slots")).containsExactly("2 10");
        assertThat(rows(
                "SELECT partition FROM apidrive_view.expiry_partitions WHERE ends_at > now() AND bytes > 0"))
                .isNotEmpty();
        assertThat(rows("SELECT partition FROM apidrive_view.expiry_partitions WHERE ends_at IS NULL"))
                .containsExactly("apidrive.chunk_data_0");
        assertThat(rows("SELECT action FROM apidrive_view.audit")).containsExactly("create-link");
        Awaitility.await()
                .untilAsserted(() -> assertThat(rows("SELECT client || ' ' || chunks || ' ' || has_own_limit "
                + "FROM apidrive_view.consumers")).containsExactly("127.0.0.1/32 2 false"));
    }

    @Test
    void show_the_pins_and_the_chunks_that_several_objects_contain() throws SQLException {
        node.database().execute("""
                INSERT INTO apidrive.pin (pin, chunk) SELECT md5('pin')::uuid, id FROM apidrive.chunk;
                UPDATE apidrive.chunk
                SET is_pinned = true, leased_until = CASE size WHEN 3 THEN leased_until ELSE 'epoch' END""");
        try {
            assertThat(rows("SELECT size::text FROM apidrive_view.pins JOIN apidrive_view.chunks ON id = chunk ORDER "
                    + "BY size"))
                    .containsExactly("3", "7");
            assertThat(rows("SELECT chunks || ' ' || bytes || ' ' || logical_bytes FROM apidrive_view.shared"))
                    .containsExactly("1 3 13");
            assertThat(rows("SELECT * FROM apidrive_view.expiry_calendar")).as("objects do not expire").isEmpty();
        } finally {
            node.database().execute("""
                    DELETE FROM apidrive.pin;
                    UPDATE apidrive.chunk
                    SET is_pinned = false, leased_until = (SELECT max(leased_until) FROM apidrive.chunk)""");
        }
    }

    @Test
    void show_missing_and_known_copies() throws SQLException {
        // none is due, so that the node's own healing leaves them alone
        node.database().execute("""
                INSERT INTO apidrive.heal (chunk, node, sources, attempts, created_at, due_at, last_error)
                SELECT id, gen_random_uuid(), '{}', 2, now(), now() + '1 hour', 'away'
                FROM apidrive.chunk WHERE size = 3
                 UNION ALL
                SELECT id, gen_random_uuid(), ARRAY[gen_random_uuid()], 0, now(), now() + '1 hour', NULL
                FROM apidrive.chunk WHERE size = 3
                 UNION ALL
                SELECT gen_random_uuid(), gen_random_uuid(), ARRAY[gen_random_uuid()], 0,
                       now(), now() + '1 hour', NULL""");
        try {
            assertThat(rows("SELECT missing || ' ' || known FROM apidrive_view.under_replicated ORDER BY missing"))
                    .containsExactly("1 1", "2 2");
            assertThat(rows("SELECT copies_known || ' ' || attempts || ' ' || COALESCE(last_error, '-') "
                    + "FROM apidrive_view.heal_queue ORDER BY 1")).containsExactly("1 0 -", "1 2 away", "2 0 -");
            node.database().execute("UPDATE apidrive.chunk SET damaged_at = now() WHERE size = 3");
            assertThat(rows("SELECT missing || ' ' || known FROM apidrive_view.under_replicated ORDER BY missing"))
                    .as("a damaged copy does not count").containsExactly("1 1", "2 1");
        } finally {
            node.database().execute("DELETE FROM apidrive.heal; UPDATE apidrive.chunk SET damaged_at = NULL");
        }
    }

    @Test
    void show_files_with_their_paths_and_count_those_of_each_space() throws SQLException {
        node.database().execute("""
                INSERT INTO directory.entry (space, entry, parent, key, version, stored_at)
                SELECT space, row.entry, coalesce(row.parent, top.entry), row.key, row.version, now()
                  FROM (VALUES (100, NULL, 'a/', NULL), (101, 100, 'b', 2), (102, NULL, 'c', 1))
                           AS row (entry, parent, key, version),
                       directory.entry AS top
                 WHERE top.key = '/' AND top.space = (SELECT space FROM directory.space WHERE name = 'public');
                INSERT INTO directory.entry (space, entry, parent, key, version, stored_at)
                SELECT space, 103, trash.entry, '103', 1, now()
                  FROM directory.entry JOIN directory.entry AS trash USING (space)
                  WHERE entry.entry = 100 AND trash.key = 'trash/';
                INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at)
                SELECT space, entry, 'd', now(), now() + '1 day' FROM directory.entry WHERE entry = 103;
                INSERT INTO directory.content (space, content, root, size, sha1, sha256, sha512, stored_at)
                SELECT space, md5(size::text)::uuid, sha256(''), size, substr(sha256(''), 1, 20),
                       sha256(''), sha512(''), now()
                  FROM directory.entry, (VALUES (3), (7)) AS given (size) WHERE entry = 100;
                INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at)
                SELECT space, given.entry, given.version, md5(size::text)::uuid, 'text/plain', '{}', now()
                  FROM directory.entry,
                       (VALUES (101, 1, 3), (101, 2, 7), (102, 1, 7), (103, 1, 7)) AS given (entry, version, size)
                 WHERE entry.entry = 100""");
        try {
            assertThat(rows(
                    "SELECT space || ' ' || path || ' ' || size || ' ' || versions || ' ' || media_type "
                    + "FROM apidrive_view.files "
                    + "ORDER BY path")).containsExactly("public a/b 7 2 text/plain", "public c 7 1 text/plain");
            assertThat(rows("SELECT name || ' ' || files || ' ' || bytes || ' ' || in_trash FROM apidrive_view.spaces "
                    + "ORDER BY name")).containsExactly("dtfc 0 0 0", "public 2 10 1", "sos 0 0 0");
        } finally {
            node.database().execute("""
                    DELETE FROM directory.entry WHERE entry IN (101, 102, 103);
                    DELETE FROM directory.entry WHERE entry = 100;
                    DELETE FROM directory.content""");
        }
    }

    @Test
    void show_pin_owners_that_do_not_answer() throws SQLException {
        node.database().execute("""
                INSERT INTO apidrive.unreachable_owner (owner, since)
                VALUES ('11111111-1111-8111-9111-111111111111', now());
                INSERT INTO apidrive.pin (pin, chunk)
                SELECT '11111111-1111-8111-a222-222222222222'::uuid, id FROM apidrive.chunk
                 UNION ALL SELECT '11111111-1111-8111-b333-333333333333'::uuid, id FROM apidrive.chunk WHERE size = 3
                 UNION ALL SELECT '11111111-1111-8112-9111-111111111111'::uuid, id FROM apidrive.chunk""");
        try {
            assertThat(rows("SELECT coalesce(url, 'left') || ' ' || chunks FROM apidrive_view.unreachable_owners "
                    + "WHERE owner = '11111111-1111-8111-9111-111111111111'")).containsExactly("left 2");
        } finally {
            node.database().execute("DELETE FROM apidrive.unreachable_owner; DELETE FROM apidrive.pin");
        }
    }

    @Test
    void a_reader_can_only_select_from_the_views() {
        for (String statement : List.of("SELECT * FROM apidrive.chunk", "SELECT key FROM apidrive.node",
                "SELECT * FROM directory.credential", "DELETE FROM apidrive_view.audit",
                "UPDATE apidrive_view.chunks SET size = 0", "INSERT INTO apidrive_view.slots VALUES (1)")) {
            assertThatThrownBy(() -> rows(statement)).as(statement).isInstanceOf(SQLException.class)
                    .hasMessageMatching("(?s).*(permission denied|cannot insert into view).*");
        }
    }

    private static List<String> rows(String sql) throws SQLException {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(node.database().jdbcUrl());
        source.setUser(READER);
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement();
             ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
