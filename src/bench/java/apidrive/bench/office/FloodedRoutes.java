package apidrive.bench.office;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.client.SpaceClient.Protocol;
import apidrive.bench.contender.FileStore;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.placement.Placement;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;

/** The requests with which the owner of a space floods a node, and the files that they need. */
final class FloodedRoutes {
    private static final String API = "/api/drive/";
    private static final String OWN = Protocol.NATIVE.root;
    private static final int FILES = 100;  // in each of ten folders
    private static final int LARGE_BYTES = 512 << 10;  // every connection holds one such body
    private static final int BATCH = 16;
    private static final int RENEWALS = 1_000;
    private static final int NOISE_PIXELS = 640;  // on each side

    private final Map<String, String> forgedSignature = new RequestSigner("default", Placement.DEFAULT_BITS,
            Optional.empty(), NodeKey.generate(new SecureRandom()), InstantSource.system())
            .sign("/api/peer/other", Optional.empty(), 1, RequestSigner.digest(List.of()));
    private SpaceClient owner;
    private String link;
    private String chunk;
    private byte[] picture;
    private byte[] renewals;

    /** Returns a flood for each class of routes, by name. They work after {@link #prepare}. */
    Map<String, Flood.Requests> byClass() {
        Map<String, Flood.Requests> floods = new LinkedHashMap<>();
        floods.put("light", light());
        floods.put("transfer", transfers());
        floods.put("heavy", heavy());
        floods.put("password", passwords());
        floods.put("administration and peers", administrationAndPeers());
        return floods;
    }

    private Flood.Requests light() {
        Map<String, String> preflight = Map.of("Origin", "http://127.0.0.1", "Access-Control-Request-Method", "GET",
                "Access-Control-Request-Headers", repeat(100, "h%d,") + "h");
        return inTurn(
                number -> get(OWN, Map.of("Authorization", "Bearer " + number)),
                _ -> get(OWN + "tree/0/"),
                _ -> get(API + "account"),
                _ -> get(API + "chunk/" + chunk),
                _ -> get(API + "openapi.json", Map.of()),
                _ -> get("/docs/reference/routes.html", Map.of()),
                _ -> List.of(dav("PROPFIND", "tree/0/", "Depth", "1")),
                _ -> List.of(owner.request("OPTIONS", "/s3/tree/0", preflight, FileStore.TYPE, new byte[0])));
    }

    private Flood.Requests transfers() {
        return inTurn(
                number -> List.of(put("small/" + number, random(4_096))),
                number -> List.of(put("large/" + number, random(LARGE_BYTES))),
                _ -> get(OWN + "download"),
                _ -> List.of(signed("PUT", API + "chunk", FileStore.TYPE, random(65_536))),
                _ -> List.of(signed("POST", API + "batch/store", Format.BSON_TYPE, batch())));
    }

    private Flood.Requests heavy() {
        String invalidKeys = repeat(1_000, "<Object><Key>" + "a/".repeat(FilePath.MAX_NAMES) + "%d</Key></Object>");
        byte[] namespaces = ("<propfind xmlns='DAV:'" + repeat(2_000, " xmlns:n%d='n'") + ">" + "<a/>".repeat(8_000)
                + "</propfind>").getBytes(UTF_8);
        return inTurn(
                _ -> List.of(owner.search("file")),
                number -> List.of(put("pictures/" + number, numbered(picture, number)),
                        get(OWN + "pictures/" + number + "?thumbnail=96").get(0)),
                _ -> get(OWN + "noise.png?thumbnail=" + NOISE_PIXELS),
                _ -> get(OWN + "tree/0/?zip"),
                _ -> get(OWN + "tree/?recursive&limit=1000"),
                _ -> get(API + "storage/spaces/ada"),
                number -> List.of(copy("tree/0/", "copy" + number + "/")),
                number -> List.of(owner.request(Protocol.DAV, "MKCOL", "old" + number),
                        dav("MOVE", "old" + number + "/", "Destination", Protocol.DAV.root + "new" + number + "/")),
                _ -> List.of(signed("POST", API + "batch/renew", Format.BSON_TYPE, renewals)),
                _ -> List.of(owner.s3("POST", "tree?delete=", "<Delete>" + invalidKeys + "</Delete>")),
                _ -> List.of(signed("PROPFIND", Protocol.DAV.root, "application/xml", namespaces)));
    }

    private Flood.Requests passwords() {
        return inTurn(
                _ -> post(API + "jwt", "Name", "ada", "Password", SpaceClient.PASSWORD),
                number -> post(API + "jwt", "Name", "unknown" + number, "Password", "wrong"),
                _ -> post(API + "jwt", "Name", Employee.name(0), "Password", "wrong"),
                _ -> get(link, Map.of("Authorization", "Basic "
                        + Base64.getEncoder().encodeToString((":" + SpaceClient.PASSWORD).getBytes(UTF_8)))),
                _ -> List.of(newLink()));
    }

    private Flood.Requests administrationAndPeers() {
        return inTurn(
                _ -> post("/api/admin/session", "Token", "wrong"),
                _ -> get("/metrics", Map.of()),
                _ -> get("/health/ready", Map.of()),
                _ -> post("/api/peer/ping", "From", "stranger"),
                _ -> List.of(
                        owner.request("POST", "/api/peer/exchange", forgedSignature, FileStore.TYPE, new byte[0])));
    }

    private static Flood.Requests inTurn(Flood.Requests... routes) {
        return number -> routes[(int) (number % routes.length)].of(number);
    }

    /** Stores the files in the space of {@code client}. */
    void prepare(SpaceClient client) throws IOException {
        owner = client;
        picture = photo();
        try (HttpConnection connection = new HttpConnection(owner.node().port())) {
            connection.exchange(put("download", random(LARGE_BYTES)));
            connection.exchange(put("noise.png", noise()));
            connection.exchange(get(OWN + "noise.png?thumbnail=" + NOISE_PIXELS).get(0));
            for (int file = 0; file < FILES; file++) {
                connection.exchange(put("tree/0/file" + file, random(1_024)));
            }
            for (int folder = 1; folder < 10; folder++) {
                connection.exchange(copy("tree/0/", "tree/" + folder + "/"));
            }
            connection.exchange(owner.s3("PUT", "tree?cors=", "<CORSConfiguration><CORSRule>"
                    + "<AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod>"
                    + repeat(1_700, "<AllowedHeader>*%dx</AllowedHeader>")
                    + "<AllowedHeader>*</AllowedHeader></CORSRule></CORSConfiguration>"));
            connection.exchange(newLink());
            link = URI.create(Format.JSON.readDocument(connection.body()).text("Url").orElseThrow()).getPath();
            connection.exchange(signed("PUT", API + "chunk", FileStore.TYPE, random(65_536)));
            chunk = Format.JSON.readDocument(connection.body()).text("Id").orElseThrow();
            List<byte[]> tiny = Stream.generate(() -> random(8)).limit(RENEWALS).toList();
            connection.exchange(signed("POST", API + "batch/store", Format.BSON_TYPE, items("Data", tiny.stream())));
            renewals = items("Id", tiny.stream().map(data -> Chunk.of(data).id()));
        }
    }

    /** Returns a black JPEG of two megapixels. */
    static byte[] photo() throws IOException {
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(1_600, 1_200, BufferedImage.TYPE_INT_RGB), "jpeg", jpeg);
        return jpeg.toByteArray();
    }

    static byte[] random(int size) {
        byte[] bytes = new byte[size];
        ThreadLocalRandom.current().nextBytes(bytes);
        return bytes;
    }

    private List<byte[]> get(String target) {
        return get(target, owner.basic());
    }

    private List<byte[]> get(String target, Map<String, String> headers) {
        return List.of(owner.request("GET", target, headers, FileStore.TYPE, new byte[0]));
    }

    private List<byte[]> post(String target, String... members) {
        Document body = new Document();
        for (int i = 0; i < members.length; i += 2) {
            body.with(members[i], members[i + 1]);
        }
        return List.of(owner.request("POST", target, Map.of(), Format.JSON_TYPE, Format.JSON.write(body)));
    }

    private byte[] put(String path, byte[] body) {
        return signed("PUT", OWN + path, FileStore.TYPE, body);
    }

    private byte[] newLink() {
        return signed("POST", API + "shares", Format.JSON_TYPE, Format.JSON.write(new Document().with("Space", "ada")
                .with("Path", "tree/0/file0").with("Password", SpaceClient.PASSWORD)));
    }

    private byte[] copy(String from, String to) {
        return dav("COPY", from, "Destination", Protocol.DAV.root + to);
    }

    private byte[] dav(String method, String path, String field, String value) {
        Map<String, String> headers = new LinkedHashMap<>(owner.basic());
        headers.put(field, value);
        return owner.request(method, Protocol.DAV.root + path, headers, "application/xml", new byte[0]);
    }

    private byte[] signed(String method, String target, String type, byte[] body) {
        return owner.request(method, target, owner.basic(), type, body);
    }

    /** Returns a transparent picture, whose thumbnail cannot be compressed. */
    private static byte[] noise() throws IOException {
        BufferedImage image = new BufferedImage(NOISE_PIXELS, NOISE_PIXELS, BufferedImage.TYPE_4BYTE_ABGR);
        image.getRaster().setDataElements(0, 0, NOISE_PIXELS, NOISE_PIXELS, random(4 * NOISE_PIXELS * NOISE_PIXELS));
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(image, "png", png);
        return png.toByteArray();
    }

    /** Repeats a text, with 0, 1, 2 and so on for its {@code %d}. */
    private static String repeat(int count, String text) {
        return IntStream.range(0, count).mapToObj(text::formatted).collect(Collectors.joining());
    }

    private static byte[] batch() {
        return items("Data", Stream.generate(() -> random(LARGE_BYTES / BATCH)).limit(BATCH));
    }

    private static byte[] items(String member, Stream<?> values) {
        ByteArrayOutputStream items = new ByteArrayOutputStream();
        values.forEach(value -> items.writeBytes(Format.BSON.write(new Document().with(member, value))));
        return items.toByteArray();
    }

    /** Appends a number, which decoders ignore, so that no thumbnail comes from the cache. */
    private static byte[] numbered(byte[] file, long number) {
        return ByteBuffer.wrap(Arrays.copyOf(file, file.length + Long.BYTES)).putLong(file.length, number).array();
    }
}
