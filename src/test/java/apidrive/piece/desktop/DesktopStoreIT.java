package apidrive.piece.desktop;

import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import apidrive.client.Cli;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.tls.ServerCertificate;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;
import apidrive.piece.ByteStoreContract;
import apidrive.testing.Ports;
import apidrive.testing.TestDesktop;
import org.apache.hc.client5.http.ssl.TrustAllStrategy;
import org.apache.hc.core5.ssl.SSLContexts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code apidrive member} as a store, over TLS. Each test has a member of its own. */
class DesktopStoreIT extends ByteStoreContract {
    private static final int MIB = 1 << 20;
    private static final Executor THREAD = task -> new Thread(task).start();
    private static final int PORT = Ports.next();
    private static final Map<UUID, StoreAddress> REGISTERED = new ConcurrentHashMap<>();
    private static final Desktops MEMBERS =
            new Desktops(id -> Optional.ofNullable(REGISTERED.get(id)), (id, usage) -> { }, Optional::empty);

    private static ServerCertificate certificate;
    private static DesktopListener listener;

    @TempDir
    private Path folder;
    private final UUID guid = UUID.randomUUID();
    private final StoreAddress address = DesktopClient.APIDRIVE.address(guid);
    private final ByteStore store = new DesktopStore(command -> MEMBERS.call(address.id(), command));
    private Optional<TestDesktop> member = Optional.empty();

    @BeforeAll
    static void listen() throws Exception {
        certificate = ServerCertificate.derive(bytes(64), "127.0.0.1");
        DesktopTls tls = new DesktopTls(() -> certificate, () -> certificate);
        listener = new DesktopListener(MEMBERS);
        listener.listen(new InetSocketAddress("127.0.0.1", PORT), Optional.of(tls));
    }

    @AfterAll
    static void stopListening() {
        listener.close();
    }

    @AfterEach
    void stopMember() {
        member.ifPresent(TestDesktop::close);
    }

    @Override
    protected ByteStore store() {
        start("1GB");
        return store;
    }

    @Override
    protected ByteStore unreachableStore() {
        start("1GB").close();
        return store;
    }

    @Test
    void the_certificate_depends_only_on_the_secret_and_the_host() throws Exception {
        ServerCertificate certificate = ServerCertificate.derive(bytes(64), "[::1]");
        certificate.chain().get(0).verify(certificate.chain().get(0).getPublicKey());

        assertThat(ServerCertificate.derive(bytes(64), "[::1]").chain()).isEqualTo(certificate.chain());
        assertThat(ServerCertificate.derive(bytes(64), "example.org").key()).isEqualTo(certificate.key());
        assertThat(ServerCertificate.derive(bytes(63), "[::1]").key()).isNotEqualTo(certificate.key());
    }

    @Test
    void key_updates_and_renegotiations_end_a_connection() throws Exception {
        SSLContext tls = SSLContexts.custom().loadTrustMaterial(TrustAllStrategy.INSTANCE).build();
        for (Map.Entry<String, Integer> repeats : Map.of("TLSv1.3", 200, "TLSv1.2", 1).entrySet()) {
            try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", PORT)) {
                socket.setEnabledProtocols(new String[] {repeats.getKey()});
                socket.startHandshake();
                socket.setSoTimeout(5_000);  // half of the time for the hello

                assertThatThrownBy(() -> {
                    for (int i = 0; i < repeats.getValue(); i++) {
                        socket.startHandshake();
                    }
                    new DataInputStream(socket.getInputStream()).readByte();
                }).isInstanceOf(IOException.class).isNotInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    @Test
    void refuses_pieces_beyond_its_size_also_after_a_restart() {
        UUID key = UUID.randomUUID();
        start("1.5KB");
        store.put(key, bytes(1_536));
        store.put(key, bytes(1_536));

        start("1kb");

        assertThat(store.usage()).isEqualTo(new StoreUsage(Optional.of(1_536L), 1_536));
        assertFails(() -> store.put(UUID.randomUUID(), bytes(1)), STORE_FULL);
        assertThat(store.get(key)).contains(bytes(1_536));
        store.delete(key);
        assertThat(store.usage()).isEqualTo(new StoreUsage(Optional.of(1_024L), 0));
    }

    @Test
    void lists_several_pages_and_ignores_other_files() throws IOException {
        List<UUID> keys = Stream.generate(() -> UUID.fromString("a0" + UUID.randomUUID().toString().substring(2)))
                .limit(1_100).toList();
        for (UUID key : keys) {
            Path parent = folder.resolve("pieces/a0/" + key.toString().substring(2, 4));
            Files.write(Files.createDirectories(parent).resolve(key.toString()), bytes(2));
        }
        Files.createDirectories(folder.resolve("pieces/00/00"));
        for (String other : List.of("incoming.tmp", "a0/.DS_Store", "00/00/Thumbs.db", "00/00/0000-no-uuid")) {
            Files.createFile(folder.resolve("pieces").resolve(other));
        }

        start("1GB");

        assertThat(keys(store)).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(store.usage().used()).isEqualTo(2_200);
        assertThat(folder.resolve("pieces/incoming.tmp")).doesNotExist();
    }

    @Test
    void an_unplugged_disk_is_unavailable_and_its_pieces_are_not_missing() throws IOException {
        UUID key = UUID.randomUUID();
        store().put(key, bytes(5));

        Files.move(folder.resolve("pieces"), folder.resolve("away"));

        List.<Runnable>of(() -> store.get(key), () -> store.put(key, bytes(5)), () -> keys(store), store::usage,
                () -> store.delete(key)).forEach(call -> assertFails(call, STORE_UNAVAILABLE));
        Files.move(folder.resolve("away"), folder.resolve("pieces"));
        assertThat(store.get(key)).contains(bytes(5));
    }

    @Test
    void a_full_disk_refuses_pieces_and_serves_the_others() throws Exception {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=66m", "tmpfs", folder.toString()), "mounting needs root");
        try {
            UUID key = UUID.randomUUID();
            store().put(key, bytes(MIB));
            assertFails(() -> store.put(UUID.randomUUID(), bytes(MIB)), STORE_FULL);  // 64 MiB stay free
            assertThat(run("cp", "/dev/zero", folder.resolve("other").toString())).isFalse();

            TestDesktop restarted = start("1GB");

            assertFails(() -> store.put(UUID.randomUUID(), bytes(1)), STORE_FULL);
            assertFails(() -> store.put(key, bytes(MIB)), STORE_FULL);  // this write really fails with ENOSPC
            assertThat(restarted.output()).contains("the disk has room for 1 MB", "PUT failed: the disk is full");
            assertThat(store.get(key)).contains(bytes(MIB));
            assertThat(folder.resolve("pieces/incoming.tmp")).doesNotExist();
            Files.delete(folder.resolve("other"));
            store.put(UUID.randomUUID(), bytes(1));
        } finally {
            stopMember();
            assertThat(run("umount", "--lazy", folder.toString())).isTrue();
        }
    }

    @Test
    void a_killed_member_keeps_confirmed_pieces_and_has_no_partial_ones() throws Exception {
        List<UUID> confirmed = new CopyOnWriteArrayList<>();
        Process process = Cli.process(folder.resolve("log"),
                Stream.concat(Stream.of("member"), Stream.of(options("1GB"))).toArray());
        try {
            Awaitility.await().ignoreExceptions().until(() -> store.usage() != null);
            assertThat(Cli.run("member", "--path", folder, "--size", "1GB").err())
                    .contains("another member is running in " + folder);
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> Stream.generate(UUID::randomUUID)
                    .peek(key -> store.put(key, bytes(MIB))).forEach(confirmed::add), THREAD);
            Awaitility.await().until(() -> confirmed.size() >= 3);
            process.destroyForcibly();
            assertThatThrownBy(writer::join).hasCauseInstanceOf(ProblemException.class);
        } finally {
            process.destroyForcibly().waitFor();
        }

        member = Optional.of(TestDesktop.restart(folder));

        List<UUID> keys = keys(store);
        assertThat(keys).containsAll(confirmed).allSatisfy(key -> assertThat(store.get(key)).contains(bytes(MIB)));
        assertThat(store.usage().used()).isEqualTo((long) keys.size() * MIB);
    }

    @Test
    void ends_the_list_of_a_member_that_repeats_a_page() throws IOException {
        Desktops members = new Desktops(_ -> Optional.empty(), (id, usage) -> { }, Optional::empty);
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Wire wire = Wire.connect(port.getLocalPort()); Socket accepted = port.accept()) {
            Handshake handshake =
                    new Handshake(accepted, accepted.getInputStream(), accepted.getOutputStream(), address.id(), true);
            new Thread(() -> members.serve(new DesktopConnection(handshake, Timeouts.DEFAULT))).start();
            wire.expect(Wire.STAT).send(Wire.STAT_REPLY);
            ByteStore lying = new DesktopStore(command -> members.call(address.id(), command));
            CompletableFuture<?> list = CompletableFuture.runAsync(() -> keys(lying), THREAD);

            wire.expect("05 00 00000000 00000000").send("05 01 00000000 04000000 'aaaa'")
                    .expect("05 00 04000000 00000000 'aaaa'").send("05 01 04000000 04000000 'aaaa' 'aaaa'");

            assertThatThrownBy(list::join).hasMessageContaining("could not list its pieces");
        }
    }

    /** Starts the member, after stopping it if it runs. */
    private TestDesktop start(String size) {
        stopMember();
        member = Optional.of(TestDesktop.start(options(size)).await("connected to", 1));
        return member.get();
    }

    private Object[] options(String size) {
        REGISTERED.put(address.id(), address);
        return new Object[] {"-s", "ssl://127.0.0.1:" + PORT, "-n", guid, "--fingerprint", certificate.fingerprint(),
            "-p", folder, "-z", size};
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }

    private static void assertFails(Runnable call, Problem problem) {
        assertThatThrownBy(call::run).isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(problem));
    }
}
