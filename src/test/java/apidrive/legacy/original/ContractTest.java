package apidrive.legacy.original;

import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.xml.XmlElement;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of the original API Drive, row by row, over HTTP. */
class ContractTest {
    private static final String ID = "039058c6-f2c0-8b49-ac53-3b0a4d14ef77";
    private static final String DIGEST = "039058c6f2c0cb492c533b0a4d14ef77cc0f78abccced5287d84a1a2011cfb81";
    private static final String STORE = "{\"Data\":\"AQID\"}";
    private static final String RETRIEVE = "{\"Id\":\"" + ID + "\"}";
    private static final String UNKNOWN = "{\"Id\":\"4d3158b3-6fd2-473e-8648-1d8b3d0e3987\"}";
    private static final String NAMESPACES = " xmlns:i=\"http://www.w3.org/2001/XMLSchema-instance\""
            + " xmlns=\"http://schemas.datacontract.org/2004/07/APIDrive.Contracts\"";

    private static TestNode node;
    private static TestClient caller;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        caller = TestClient.of(node);
        assertThat(caller.postJson("/api/drive/store", STORE).status()).isEqualTo(200);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void the_home_page_also_answers_at_the_paths_of_the_original() {
        TestClient web = TestClient.of(node);
        Map.of("/Home", "./", "/home/", "./../", "/Home/Index", "./../", "/HOME/index/", "./../../")
                .forEach((path, root) -> {
                    Reply page = web.get(path);
                    assertThat(page.status()).as(path).isEqualTo(200);
                    assertThat(page.text()).contains("API Drive</title>", "<base href=\"" + root + "\">");
                    assertThat(page.header("Content-Security-Policy")).contains("base-uri 'self'");
                });
        assertThat(web.get("/Home/Other").status()).isEqualTo(404);
    }

    @Test
    void a_conditional_put_replaces_a_damaged_chunk() {
        TestClient web = TestClient.of(node);
        Chunk chunk = Chunk.of(random(99));
        String path = "/api/drive/chunk/" + chunk.id();
        int stored = web.put(path, chunk.data()).status();
        node.database().execute("UPDATE apidrive.chunk SET damaged_at = now() WHERE id = '" + chunk.id() + "'");

        assertThat(web.put(path, chunk.data(), "If-None-Match", "*").status()).isEqualTo(stored);
        assertThat(web.head(path).status()).isEqualTo(200);
    }

    @Test
    void a_json_store_returns_id_size_digest_and_expiry() {
        Reply answer = caller.postJson("/api/drive/store", STORE);

        assertThat(answer.text()).startsWith("{\"Id\":\"" + ID + "\",\"Data\":null,\"Size\":3,\"Digest\":\"" + DIGEST
                + "\",\"ExpiresAt\":\"20");
        assertThat(answer.header("Content-Type").replace(" ", "")).isEqualTo("application/json;charset=utf-8");
    }

    @Test
    void a_json_retrieve_returns_a_null_id_and_the_data() {
        assertThat(caller.postJson("/api/drive/retrieve", RETRIEVE).text())
                .isEqualTo("{\"Id\":null,\"Data\":\"AQID\"}");
    }

    @Test
    void stores_and_retrieves_in_bson() {
        Reply stored = caller.postBson("/api/drive/store", new Document().with("Data", new byte[] {1, 2, 3}));
        Document reply = Format.BSON.readDocument(stored.bytes());
        ChunkId id = reply.id("Id").orElseThrow();

        assertThat(stored.header("Content-Type").replace(" ", "")).isEqualTo("application/bson;charset=utf-8");
        assertThat(id).hasToString(ID);
        assertThat(reply.get("Digest")).contains(DIGEST);
        Reply found = caller.postBson("/api/drive/retrieve", new Document().with("Id", id));
        assertThat(found.bytes()).isEqualTo(
                Format.BSON.write(new Document().with("Id", null).with("Data", new byte[] {1, 2, 3})));
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/xml", "text/xml"})
    void stores_and_retrieves_in_xml(String type) {
        Reply stored = caller.post("/api/drive/store", xml("DriveStoreContract", "<Data>AQID</Data>"),
                "Content-Type", type + "; charset=utf-8");
        Reply found = caller.post("/API/Drive/Retrieve/", xml("DriveRetrieveContract", "<Id>" + ID + "</Id>"),
                "Content-Type", type);

        assertThat(stored.text())
                .isEqualTo(xml("DriveResponseContract", "<Data i:nil=\"true\" /><Id>" + ID + "</Id>"));
        assertThat(found.text()).isEqualTo(xml("DriveResponseContract", "<Data>AQID</Data><Id i:nil=\"true\" />"));
        assertThat(found.header("Content-Type").replace(" ", "")).isEqualTo(type + ";charset=utf-8");
    }

    @Test
    void xml_members_ignore_case_white_space_and_unknown_names() {
        assertThat(storeXml("<Other><Data>AA==</Data></Other><data>\n AQ\n ID\n</data><Id i:nil='true'/>").text())
                .contains("<Id>" + ID + "</Id>");
        assertThat(storeXml("<Data i:nil='1'/><ID> {" + ID + "} </ID>").text()).contains("<Data>AQID</Data>");
        assertThat(storeXml("<Data/>").text()).contains(Chunk.of(new byte[0]).id().toString());
    }

    @Test
    void xml_carries_a_full_chunk_and_no_more() {
        byte[] data = random(Chunk.MAX_BYTES);
        Base64.Encoder inLines = Base64.getMimeEncoder();

        assertThat(storeXml("<Data>" + inLines.encodeToString(data) + "</Data>").status()).isEqualTo(200);
        assertThat(storeXml("<Id>" + Chunk.of(data).id() + "</Id>").text())
                .contains("<Data>" + Base64.getEncoder().encodeToString(data) + "</Data>");
        assertThat(storeXml("<Data>" + inLines.encodeToString(new byte[65_537]) + "</Data>").status()).isEqualTo(413);
        assertThat(storeXml("<Data>AQID</Data>" + " ".repeat(XmlBody.MAX_BYTES)).status()).isEqualTo(413);
        assertThat(storeXml("<Data>AQID</Data>" + "<a/>".repeat(100)).status()).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<a/>", "<a><Data>AQID</Data>", "<a><Data>AQI</Data></a>", "<a><Id>1</Id></a>",
        "<a xmlns:i='b'><Data i:nil='true'/></a>", "<a><Data><b>AQID</b></Data></a>",
        "<a><Data>AQID</Data><Copies>0</Copies></a>", "<!DOCTYPE a [<!ENTITY b 'AQID'>]><a><Data>&b;</Data></a>"})
    void bad_xml_is_refused_in_xml(String body) {
        Reply answer = caller.post("/api/drive/store", body, "Content-Type", "application/xml");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.header("Content-Type")).startsWith("application/xml");
        assertThat(XmlElement.parse(answer.bytes(), "Error").text("Message")).isPresent();
    }

    @Test
    void only_the_routes_of_the_original_answer_in_xml() {
        assertThat(caller.get("/api/drive/store", "Accept", "text/xml").text()).startsWith("<Error>");
        assertThat(caller.get("/api/drive/nothing", "Accept", "text/xml").problem()).isEqualTo("not-found");
        assertThat(caller.put("/api/drive/chunk", new byte[1], "Content-Type", "text/xml").header("Content-Type"))
                .startsWith("application/json");
    }

    @Test
    void an_id_in_rfc_order_is_found_as_well() {
        ChunkId id = ChunkId.parse(ID).orElseThrow();
        Reply found = caller.postBson("/api/drive/retrieve", new Document().with("Id", id.toRfc()));

        assertThat(found.status()).isEqualTo(200);
    }

    @Test
    void the_store_route_also_serves_retrieve_requests() {
        assertThat(caller.postJson("/api/drive/store", RETRIEVE).text()).isEqualTo("{\"Id\":null,\"Data\":\"AQID\"}");
    }

    @Test
    void an_empty_chunk_comes_back_empty() {
        String id = Chunk.of(new byte[0]).id().toString();

        assertThat(caller.postJson("/api/drive/store", "{\"Data\":\"\"}").text()).contains(id);
        assertThat(caller.postJson("/api/drive/retrieve", "{\"Id\":\"" + id + "\"}").text())
                .isEqualTo("{\"Id\":null,\"Data\":\"\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/API/Drive/Store", "/api/drive/store/", "/Api/drive/STORE/"})
    void paths_ignore_case_and_one_trailing_slash(String path) {
        assertThat(caller.postJson(path, STORE).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "application/json | application/json | application/json",
        "text/json        | */*              | text/json",
        "text/json        | application/json | application/json",
        "application/json | application/bson | application/bson",
        "application/json | text/html        | application/json",
        "application/json | text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8 | application/xml",
        "application/json | text/xml         | text/xml",
        "application/json | application/bson;q=0.5,text/json;q=0.9 | text/json",
        "application/json | application/bson;q=0,*/* | application/json",
        "Application/JSON; charset=utf-8 | image/png | application/json"})
    void the_answer_format_follows_accept_then_content_type(String sent, String accepted, String answered) {
        Reply answer = caller.post("/api/drive/retrieve", RETRIEVE.getBytes(),
                "Content-Type", sent, "Accept", accepted);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Type").replace(" ", "")).isEqualTo(answered + ";charset=utf-8");
    }

    @Test
    void errors_for_bson_requests_default_to_bson() {
        Reply answer = caller.postBson("/api/drive/retrieve", new Document().with("Id", UNKNOWN.substring(7, 43)));
        Document problem = Format.BSON.readDocument(answer.bytes());

        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.header("Content-Type").replace(" ", "")).isEqualTo("application/bson;charset=utf-8");
        assertThat(problem.get("type")).contains("urn:apidrive:problem:chunk-not-found");
        assertThat(problem.text("Message")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"Data\":null}", "{\"Data\":\"AQI\"}", "{\"Data\":\"!!!!\"}", "{\"Id\":null}",
            "[1]",
        "{\"Data\":\"AQID\"", "{\"Data\":\"AQID\"}{}", "nonsense"})
    void a_bad_body_is_never_acknowledged(String body) {
        for (String route : new String[] {"/api/drive/store", "/api/drive/retrieve"}) {
            Reply answer = caller.postJson(route, body);
            assertThat(answer.status()).as(route).isEqualTo(400);
            assertThat(answer.problem()).isEqualTo("malformed");
        }
    }

    @Test
    void an_unknown_chunk_is_404() {
        assertThat(caller.postJson("/api/drive/retrieve", UNKNOWN).problem()).isEqualTo("chunk-not-found");
    }

    @Test
    void accepts_65536_bytes_and_refuses_one_more() {
        assertThat(caller.postJson("/api/drive/store", base64(65_536)).status()).isEqualTo(200);
        assertThat(caller.postJson("/api/drive/store", base64(65_537)).problem()).isEqualTo("too-large");
        assertThat(caller.postJson("/api/drive/store", base64(600_000)).problem()).isEqualTo("too-large");
        assertThat(caller.postBson("/api/drive/store", new Document().with("Data", new byte[65_537])).status())
                .isEqualTo(413);
    }

    @Test
    void a_wrong_method_gets_405_with_the_original_text() {
        Reply answer = caller.get("/api/drive/store");

        assertThat(answer.problem()).isEqualTo("method-not-allowed");
        assertThat(answer.header("Allow")).isEqualTo("POST");
        assertThat(answer.text())
                .contains("\"Message\":\"The requested resource does not support http method 'GET'.\"");
    }

    @Test
    void an_unknown_route_gets_404_with_the_original_text() {
        Reply answer = caller.get("/api/drive/nothing");

        assertThat(answer.problem()).isEqualTo("not-found");
        assertThat(answer.text()).contains("\"Message\":\"No HTTP resource was found that matches the request URI '"
                + node.uri("/api/drive/nothing") + "'.\"");
    }

    @Test
    void a_wrong_media_type_gets_415_with_the_original_text() {
        Reply form = caller.post("/api/drive/store", "Data=1&Data=2".getBytes(),
                "Content-Type", "application/x-www-form-urlencoded");
        Reply none = caller.post("/api/drive/store", STORE.getBytes());

        assertThat(form.problem()).isEqualTo("unsupported-media-type");
        assertThat(form.text()).contains("The request entity's media type 'application/x-www-form-urlencoded' is not "
                + "supported for this resource.");
        assertThat(none.problem()).isEqualTo("unsupported-media-type");
        assertThat(none.text())
                .contains("The request contains an entity body but no Content-Type header. The inferred "
                + "media type 'application/octet-stream' is not supported for this resource.");
    }

    @Test
    void reports_slots_load_servers_health_and_metrics() {
        assertThat(caller.get("/api/drive/slots").text()).startsWith("{\"Total\":327680,\"Used\":")
                .endsWith(",\"ChunkSize\":65536,\"Lifetime\":\"P30D\"}");
        assertThat(caller.get("/api/drive/load").text()).startsWith("{\"InFlight\":1,\"Queue\":0,")
                .contains("\"Score\":0.0");
        assertThat(caller.get("/api/drive/servers").text()).startsWith("[{\"Id\":\"").endsWith("}]");
        assertThat(caller.get("/health/live").text()).isEqualTo("{\"Status\":\"up\"}");
        assertThat(caller.get("/health/ready").text()).isEqualTo("{\"Status\":\"up\",\"Checks\":"
                        + "{\"Database\":\"up\",\"Partitions\":\"up\",\"Identity\":\"up\",\"Directory\":\"up\"},"
                        + "\"Disk\":\"unknown\","
                        + "\"Directory\":{\"State\":\"up\",\"Reason\":\"The directory answers.\",\"Advice\":null}}");
        assertThat(caller.get("/metrics").text()).contains("apidrive_slots_offered", "apidrive_slots_used",
                "apidrive_store_seconds", "apidrive_retrieve_seconds", "apidrive_store_queue",
                "apidrive_retrieve_queue",
                "apidrive_renewal_queue", "apidrive_cache_hits_total", "apidrive_cache_misses_total",
                "apidrive_chunks_damaged_total", "apidrive_http_requests_seconds", "apidrive_http_requests_active",
                "apidrive_job_steps_total{job=\"expiry\"", "apidrive_job_failures_total{job=\"quota\"");
        assertThat(caller.get("/").text()).contains("API Drive</title>");
    }

    private static Reply storeXml(String members) {
        return caller.post("/api/drive/store", xml("DriveStoreContract", members), "Content-Type", "application/xml");
    }

    private static String xml(String root, String members) {
        return "<" + root + NAMESPACES + ">" + members + "</" + root + ">";
    }

    private static String base64(int bytes) {
        return "{\"Data\":\"" + Base64.getEncoder().encodeToString(new byte[bytes]) + "\"}";
    }
}
