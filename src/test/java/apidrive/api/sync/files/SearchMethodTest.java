package apidrive.api.sync.files;

import static apidrive.http.FileUrl.encoded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.directory.features.search.TreeQuery;
import apidrive.testing.Reply;
import org.junit.jupiter.api.Test;

class SearchMethodTest extends TwoPeople {
    private static final String MEDIA = "<d:or>" + test("like", "d:getcontenttype", "image/%")
            + test("like", "d:getcontenttype", "video/%") + "</d:or>";
    private static final String NEWEST = """
            <d:orderby><d:order><d:prop><d:getlastmodified/></d:prop><d:descending/></d:order>
            <d:order><d:prop><d:displayname/></d:prop><d:descending/></d:order></d:orderby>""";

    @Test
    void the_gallery_has_the_whole_tree_in_one_order() {
        write(bob, "deep/down/own.jpg", new byte[1], 400);
        write(bob, "own.txt", new byte[1], 400);
        write(bob, "deleted/photo.jpg", new byte[1], 400);
        write(ada, teamFolder + "film.mp4", new byte[1], 300);
        write(ada, "shared/inner/b.png", new byte[1], 200);
        write(ada, "shared/a.png", new byte[1], 200);
        write(ada, "single.gif", new byte[1], 100);
        write(ada, "private.jpg", new byte[1], 500);
        Stream.of("shared/", "shared/inner/", "single.gif").forEach(this::shareWithBob);
        bob.files().delete("deleted").is(204);
        List<String> all = List.of("deep/down/own.jpg", teamFolder + "film.mp4", "shared/inner/b.png",
                "shared/a.png", "single.gif");

        assertThat(find(bob, "", MEDIA, NEWEST)).isEqualTo(all);
        assertThat(find(bob, "", MEDIA, NEWEST + limit(2, 1))).isEqualTo(all.subList(1, 3));
        assertThat(find(bob, "/" + teamFolder, MEDIA, "")).isEqualTo(all.subList(1, 2));
        assertThat(find(bob, "", "<d:and>" + MEDIA + test("lt", "d:getlastmodified", "400")
                + test("gte", "d:getlastmodified", "1970-01-01T01:03:20+01:00") + "</d:and>", NEWEST))
                .isEqualTo(all.subList(1, 4));
        Reply page = search(bob, "", MEDIA, NEWEST + limit(4, 0), "X-NC-Paginate", "true", "X-NC-Paginate-Offset", "3",
                "X-NC-Paginate-Count", "3");
        assertThat(paths(bob, page)).isEqualTo(all.subList(3, 4));
        assertThat(page.header("X-NC-Paginate")).isEqualTo("true");

        removeBobFromGroup();
        assertThat(find(bob, "", MEDIA, "")).hasSize(4).doesNotContain(all.get(1));
        assertThat(find(limitedTo("shared/"), "", MEDIA, NEWEST)).containsExactly("inner/b.png", "a.png");
    }

    @Test
    void finds_by_name_id_size_and_favourite() {
        String id = write(ada, "Café/plan_1.txt");
        write(ada, "plan-1 CAFE\u0301.txt", new byte[0], 5);
        ada.files().call("PROPPATCH", encoded("Café"), """
                <d:propertyupdate %s><d:set><d:prop><oc:favorite>1</oc:favorite></d:prop></d:set></d:propertyupdate>"""
                .formatted(NAMESPACES).getBytes(UTF_8)).is(207);
        String cafe = test("like", "d:displayname", "%café%");

        assertThat(find(ada, "", cafe, NEWEST)).containsExactly("Café/", "plan-1 CAFE\u0301.txt");
        assertThat(find(ada, "", "<d:and><d:is-collection/>" + cafe + "</d:and>", "")).containsExactly("Café/");
        assertThat(find(ada, "", test("like", "d:displayname", "%n_1%"), "")).containsExactly("Café/plan_1.txt");
        assertThat(find(ada, "", test("eq", "oc:fileid", id), "")).containsExactly("Café/plan_1.txt");
        assertThat(find(bob, "", test("eq", "oc:fileid", id), "")).isEmpty();
        assertThat(find(ada, "", test("eq", "oc:favorite", "yes"), "")).containsExactly("Café/");
        assertThat(find(ada, "", "<d:and><d:not>" + test("eq", "d:getcontenttype", "httpd/unix-directory") + "</d:not>"
                + test("gt", "oc:size", "0") + test("gt", "nc:upload_time", "1000") + "</d:and>", ""))
                .containsExactly("Café/plan_1.txt");
        assertThat(find(ada, "", "<d:not>" + test("eq", "d:getcontenttype", "text/plain") + "</d:not>", ""))
                .containsExactly("Café/");
    }

    @Test
    void finds_names_by_their_start_their_end_and_exactly() {
        Stream.of("Report.pdf", "reports/old report.PDF", "100%", "a\\").forEach(path -> write(ada, path));
        BiFunction<String, String, List<String>> names =
                (operator, text) -> find(ada, "", test(operator, "d:displayname", text), "");

        assertThat(names.apply("like", "rép%")).containsOnly("Report.pdf", "reports/");
        assertThat(names.apply("like", "%.pdf")).containsOnly("Report.pdf", "reports/old report.PDF");
        assertThat(names.apply("like", "o%r_port.pdf")).containsOnly("reports/old report.PDF");
        assertThat(names.apply("like", "100\\%")).containsOnly("100%");
        assertThat(names.apply("like", "a\\")).containsOnly("a\\");
        assertThat(names.apply("eq", "Report.pdf")).containsOnly("Report.pdf");
        assertThat(names.apply("eq", "reports")).containsOnly("reports/");
        assertThat(names.apply("eq", "Rep%")).isEmpty();
        for (String all : List.of("", "%", "%%")) {
            assertThat(names.apply("like", all)).contains("Report.pdf", "reports/", "100%");
        }
        assertThat(ada.client().get("/ocs/v2.php/search/providers/files/search?format=json&term=")
                .all("ocs.data.entries.title")).contains("100%");
    }

    @Test
    void the_gallery_follows_the_names_of_files() {
        ada.files().put("sent.JPG", "x", "Content-Type", "text/plain").is(201);
        ada.files().put("unnamed", "x", "Content-Type", "image/png").is(201);
        Stream.of("photo.tmp", "was.png", "folder.jpg/a").forEach(path -> write(ada, path));
        ada.move("photo.tmp", "photo.jpg");
        ada.move("was.png", "was.txt");

        assertThat(find(ada, "", MEDIA, "")).containsOnly("sent.JPG", "unnamed", "photo.jpg");
        assertThat(find(ada, "", test("eq", "d:getcontenttype", "text/plain"), "")).containsOnly("was.txt");
    }

    @Test
    void the_search_field_gets_pages_of_names() {
        write(ada, "a/plan 1.jpg", new byte[1], 2);
        write(ada, teamFolder + "Plan 2", new byte[1], 1);
        String search = "/ocs/v2.php/search/providers/files/search?format=json&term=plan+&limit=1";

        assertThat(ada.client().get("/ocs/v2.php/search/providers?format=json").one("ocs.data.id")).isEqualTo("files");
        Reply first = ada.client().get(search);
        assertThat(first.one("ocs.data.entries.attributes.path")).isEqualTo("/a/plan 1.jpg");
        assertThat(first.one("ocs.data.entries.thumbnailUrl")).endsWith(ada.property("a/plan 1.jpg", "oc:fileid"));
        assertThat(ada.client().get(search + "&cursor=" + first.one("ocs.data.cursor")).one("ocs.data.entries.title"))
                .isEqualTo("Plan 2");
    }

    @Test
    void what_the_server_cannot_answer_in_full_is_an_error() {
        for (String unknown : List.of("<d:contains>a</d:contains>", "<d:and/>", "",
                test("eq", "nc:system-tags", "1"), test("gt", "d:displayname", "1"), test("eq", "oc:favorite", "no"),
                test("gt", "d:getlastmodified", "yesterday"), "<d:or>" + MEDIA + "<d:is-defined/></d:or>")) {
            search(ada, "", unknown, "").is(400);
        }
        search(ada, "", MEDIA, NEWEST.replace("d:displayname", "d:getetag")).is(400);
        search(ada, "x", MEDIA, "").is(400);
        search(ada, "/missing", MEDIA, "").is(404);

        ada.files().call("MKCOL", "many", new byte[0]).is(201);
        node.directory().execute("""
                SET session_replication_role = replica;
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, number || '/', now() FROM directory.entry, generate_series(1, %d) AS number
                 WHERE entry = %s;
                RESET session_replication_role"""
                .formatted(TreeQuery.MAX_RESULTS, ada.property("many/", "oc:fileid")));
        search(ada, "", "<d:is-collection/>", "").is(413);
        assertThat(find(ada, "", "<d:is-collection/>", limit(40, 0))).hasSize(40);
        node.directory().execute("""
                SET session_replication_role = replica;
                DELETE FROM directory.entry WHERE parent = %s;
                RESET session_replication_role""".formatted(ada.property("many/", "oc:fileid")));
    }

    private static String test(String operator, String property, String literal) {
        return "<d:%s><d:prop><%s/></d:prop><d:literal>%s</d:literal></d:%1$s>".formatted(operator, property, literal);
    }

    private static String limit(int count, int offset) {
        return """
                <d:limit><d:nresults>%d</d:nresults>
                <firstresult xmlns='https://github.com/icewind1991/SearchDAV/ns'>%d</firstresult></d:limit>"""
                .formatted(count, offset);
    }

    private static List<String> find(SyncApp app, String folder, String where, String rest) {
        return paths(app, search(app, folder, where, rest));
    }

    private static Reply search(SyncApp app, String folder, String where, String rest, String... headers) {
        return app.client().call("SEARCH", "/remote.php/dav", """
                <d:searchrequest %s><d:basicsearch><d:select><d:prop><d:getetag/></d:prop></d:select>
                <d:from><d:scope><d:href>/files/%s%s</d:href><d:depth>infinity</d:depth></d:scope></d:from>
                <d:where>%s</d:where>%s</d:basicsearch></d:searchrequest>"""
                .formatted(NAMESPACES, app.name(), folder, where, rest).getBytes(UTF_8), headers);
    }
}
