package apidrive.piece.desktop;

import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static apidrive.common.wire.DesktopFrame.Type.GET;
import static apidrive.common.wire.DesktopFrame.Type.PUT;
import static apidrive.common.wire.DesktopFrame.command;
import static apidrive.piece.desktop.Wire.HELLO;
import static apidrive.piece.desktop.Wire.PING;
import static apidrive.piece.desktop.Wire.PING_REPLY;
import static apidrive.piece.desktop.Wire.STAT;
import static apidrive.piece.desktop.Wire.STAT_REPLY;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.DesktopFrame;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;
import apidrive.testing.Ports;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node's side of the original protocol, byte for byte. The test plays the member. */
class DesktopProtocolIT {
    private static final Duration SOON = Duration.ofMillis(50);
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Timeouts PATIENT = new Timeouts(NEVER, NEVER, NEVER, NEVER, NEVER);
    private static final StoreAddress ADDRESS = DesktopClient.CLOUDSTRYPE.address(UUID.fromString(Wire.GUID));
    private static final UUID KEY = UUID.randomUUID();
    private static final String KEY_ONLY = "24000000 00000000 '" + KEY + "'";

    private final AtomicBoolean isRegistered = new AtomicBoolean(true);
    private final CompletableFuture<StoreUsage> firstUsage = new CompletableFuture<>();
    private final Desktops members =
            new Desktops(id -> Optional.of(ADDRESS).filter(one -> one.id().equals(id) && isRegistered.get()),
                    (id, usage) -> firstUsage.complete(usage), Optional::empty);
    private final ByteStore store = new DesktopStore(command -> members.call(ADDRESS.id(), command));
    private final int port = Ports.next();
    private final List<Wire> wires = new ArrayList<>();
    private DesktopListener listener;

    @AfterEach
    void stop() throws IOException {
        if (listener != null) {
            listener.close();
        }
        for (Wire wire : wires) {
            wire.close();
        }
    }

    @Test
    void sends_the_golden_trace_and_understands_its_replies() throws IOException {
        Wire wire = start(PATIENT).send(STAT_REPLY);

        for (List<String> step : Wire.GOLDEN_TRACE) {
            DesktopFrame command = DesktopFrame.read(new ByteArrayInputStream(Wire.bytes(step.get(0))));
            CompletableFuture<DesktopFrame> reply = call(command);
            wire.expect(step.get(0)).send(step.get(1));

            assertThat(reply.join().isSuccess()).isEqualTo(Wire.bytes(step.get(1))[1] == 1);
            assertThat(new String(reply.join().data(), US_ASCII))
                    .isEqualTo(step.get(1).endsWith("'hello'") ? "hello" : "");
        }
    }

    @Test
    void the_timeouts_are_those_of_cloudstrype() {
        assertThat(Stream.of(Timeouts.DEFAULT.write(), Timeouts.DEFAULT.header(), Timeouts.DEFAULT.payload(),
                Timeouts.DEFAULT.ping()).map(Duration::toSeconds)).containsExactly(5L, 5L, 10L, 30L);
    }

    @Test
    void pings_an_idle_member_until_it_is_removed() throws IOException {
        Wire wire = start(new Timeouts(NEVER, NEVER, NEVER, NEVER, SOON)).send(STAT_REPLY);
        wire.expect(PING).send(PING_REPLY).expect(PING);

        isRegistered.set(false);

        wire.send(PING_REPLY).expectReset();
    }

    @Test
    void matches_replies_by_type_and_id_in_any_order() throws IOException {
        Wire wire = start(PATIENT).send(STAT_REPLY);
        CompletableFuture<DesktopFrame> first = call(command(GET, "aaaa"));
        wire.expect("00 00 04000000 00000000 'aaaa'");
        CompletableFuture<DesktopFrame> put = call(command(PUT, "bbbb"));
        wire.expect("01 00 04000000 00000000 'bbbb'");
        CompletableFuture<DesktopFrame> second = call(command(GET, "bbbb"));
        wire.expect("00 00 04000000 00000000 'bbbb'");

        for (byte one : Wire.bytes("00 01 04000000 01000000 'bbbb' 02  01 02 04000000 00000000 'bbbb'"
                + "00 01 04000000 01000000 'aaaa' 01")) {
            wire.send(HexFormat.of().toHexDigits(one));
        }

        assertThat(first.join().data()).containsExactly(1);
        assertThat(second.join().data()).containsExactly(2);
        assertThat(put.join().isSuccess()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"00 01 04000000 00000000 'bbbb'", "02 01 04000000 00000000 'aaaa'",
        "00 00 04000000 00000000 'aaaa'", "09 01 04000000 00000000", "00 ff 04000000 00000000",
        "00 01 00010000 00000000", "00 01 ffffffff 00000000", "00 01 04000000 01001000", "00 01 04000000 00000080",
        "05 01 00000000 00100000"})
    void disconnects_a_member_whose_reply_is_wrong_or_too_large(String reply) throws IOException {
        Wire wire = start(PATIENT).send(STAT_REPLY);
        CompletableFuture<DesktopFrame> waiting = call(command(GET, "aaaa"));

        wire.expect("00 00 04000000 00000000 'aaaa'").send(reply).expectReset();

        assertFails(waiting, STORE_UNAVAILABLE);
    }

    @Test
    void disconnects_a_member_that_sends_a_reply_without_a_command() throws IOException {
        start(PATIENT).send(STAT_REPLY + "00 01 04000000 00001000").expectReset();
    }

    @Test
    void disconnects_a_member_that_announces_more_data_than_its_reply_needs() throws IOException {
        start(PATIENT).send("04 01 00000000 00001000").expectReset();
    }

    @Test
    void disconnects_a_member_that_does_not_reply() throws IOException {
        start(new Timeouts(NEVER, NEVER, SOON, NEVER, NEVER)).expectReset();
    }

    @Test
    void disconnects_a_member_that_stops_in_the_middle_of_a_reply() throws IOException {
        start(new Timeouts(NEVER, NEVER, NEVER, SOON, NEVER)).send("04 01 00000000 10000000 00").expectReset();
    }

    @Test
    void disconnects_a_member_that_does_not_read() throws IOException {
        start(new Timeouts(NEVER, Duration.ofMillis(500), NEVER, NEVER, NEVER)).send(STAT_REPLY);

        CompletableFuture<DesktopFrame> blocked = call(command(PUT, "aaaa", new byte[32 << 20]));  // fills TCP buffers

        assertThatThrownBy(blocked::join).hasMessageContaining("did not read a command");
    }

    @Test
    void a_new_connection_replaces_the_old_one_and_a_closed_one_is_forgotten() throws IOException {
        Wire old = start(PATIENT).send(STAT_REPLY);
        CompletableFuture<?> interrupted = async(store::usage);
        old.expect(STAT);

        Wire fresh = connect().send(HELLO).expect(STAT).send(STAT_REPLY);

        old.expectReset();
        assertFails(interrupted, STORE_UNAVAILABLE);
        CompletableFuture<StoreUsage> usage = async(store::usage);
        fresh.expect(STAT).send(STAT_REPLY).close();
        assertThat(usage.join()).isEqualTo(new StoreUsage(Optional.of(1024L), 0));
        assertFails(async(store::usage), STORE_UNAVAILABLE);
    }

    @Test
    void idle_connections_give_way_to_a_member_the_oldest_first() throws IOException {
        Wire member = start(PATIENT).send(STAT_REPLY);
        List<Wire> silent = new ArrayList<>();
        while (silent.size() < HandshakeLimit.MAX_PER_ADDRESS) {
            silent.add(connect());
        }

        Wire newest = connect();

        silent.get(0).expectReset();
        async(store::usage);
        member.expect(STAT);
        newest.send(HELLO).expect(STAT);
        silent.get(1).send(HELLO).expect(STAT);
    }

    @Test
    void a_member_is_healthy_as_soon_as_it_answers_the_first_stat() throws Exception {
        start(PATIENT).send(STAT_REPLY);

        assertThat(firstUsage.get()).isEqualTo(new StoreUsage(Optional.of(1024L), 0));
    }

    @Test
    void closes_a_connection_that_sends_half_a_guid() throws IOException {
        listen(new Timeouts(SOON, NEVER, NEVER, NEVER, NEVER));

        assertThatThrownBy(() -> connect().send(HELLO.substring(2)).expect(STAT))
                .isInstanceOf(SocketException.class);
    }

    @Test
    void finds_out_what_an_error_of_an_original_client_means() throws IOException {
        Wire wire = start(PATIENT).send(STAT_REPLY);

        CompletableFuture<Optional<byte[]>> missing = async(() -> store.get(KEY));
        wire.expect("0000" + KEY_ONLY).send("0002" + KEY_ONLY);
        assertThat(missing.join()).isEmpty();

        CompletableFuture<Void> deleted = run(() -> store.delete(KEY));
        wire.expect("0200" + KEY_ONLY).send("0202" + KEY_ONLY).expect("0000" + KEY_ONLY).send("0002" + KEY_ONLY);
        deleted.join();

        CompletableFuture<Void> stuck = run(() -> store.delete(KEY));
        wire.expect("0200" + KEY_ONLY).send("0202" + KEY_ONLY).expect("0000" + KEY_ONLY).send("0001" + KEY_ONLY);
        assertFails(stuck, STORE_UNAVAILABLE);

        assertFails(refusePut(wire, "0004000000000000 0004000000000000"), STORE_FULL);
        assertFails(refusePut(wire, "0004000000000000 ff03000000000000"), STORE_UNAVAILABLE);
        assertThat(store.list(_ -> { })).isFalse();
    }

    @Test
    void corrects_the_negative_numbers_of_an_original_client() throws IOException {
        Wire wire = start(PATIENT).send(STAT_REPLY);
        CompletableFuture<StoreUsage> usage = async(store::usage);

        wire.expect(STAT).send("04 01 00000000 10000000 ffffffffffffffff fdffffffffffffff");

        assertThat(usage.join()).isEqualTo(new StoreUsage(Optional.empty(), 0));
    }

    private CompletableFuture<Void> refusePut(Wire wire, String stat) throws IOException {
        CompletableFuture<Void> put = run(() -> store.put(KEY, new byte[] {7}));
        wire.expect("0100 24000000 01000000 '" + KEY + "' 07").send("0102" + KEY_ONLY).expect(STAT)
                .send("04 01 00000000 10000000" + stat);
        return put;
    }

    /** Returns a connected member that has received the first STAT. */
    private Wire start(Timeouts timeouts) throws IOException {
        listen(timeouts);
        return connect().send(HELLO).expect(STAT);
    }

    private void listen(Timeouts timeouts) throws IOException {
        listener = new DesktopListener(members, timeouts);
        listener.listen(new InetSocketAddress("127.0.0.1", port), Optional.empty());
    }

    private Wire connect() throws IOException {
        Wire wire = Wire.connect(port);
        wires.add(wire);
        return wire;
    }

    private CompletableFuture<DesktopFrame> call(DesktopFrame command) {
        return async(() -> members.connection(ADDRESS.id()).orElseThrow(
                () -> Problem.STORE_UNAVAILABLE.because("not connected")).call(command));
    }

    private static <T> CompletableFuture<T> async(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
    }

    private static CompletableFuture<Void> run(Runnable call) {
        return CompletableFuture.runAsync(call, task -> new Thread(task).start());
    }

    private static void assertFails(CompletableFuture<?> call, Problem problem) {
        assertThatThrownBy(call::join).cause().isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(problem));
    }
}
