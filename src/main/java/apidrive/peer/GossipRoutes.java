package apidrive.peer;

import static apidrive.problem.Problem.BUSY;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;

import apidrive.peer.exchange.MemberExchange;
import apidrive.peer.swim.Call;
import apidrive.peer.swim.Message;
import apidrive.peer.swim.Relay;
import apidrive.peer.swim.Swim;
import apidrive.peer.transport.PeerClient;
import apidrive.peer.transport.PeerFailure;
import apidrive.peer.transport.PeerRoute;
import apidrive.problem.ProblemException;

/** What peers ask about membership. Strangers may, for so one becomes a member. */
final class GossipRoutes {
    /** Where lists are exchanged. */
    static final String EXCHANGE = "/api/peer/exchange";
    private static final String PING = "/api/peer/ping";
    private static final String PING_REQUEST = "/api/peer/ping-request";
    private static final int MOST_RELAYS = 16;  // each holds one of the container's threads until its ping is over
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Swim swim;
    private final MemberExchange exchange;
    private final PeerClient client;
    private final Runnable settle;
    private final Semaphore relays = new Semaphore(MOST_RELAYS);

    /** {@code settle} admits, in its own time, what came in. */
    GossipRoutes(Swim swim, MemberExchange exchange, PeerClient client, Runnable settle) {
        this.swim = swim;
        this.exchange = exchange;
        this.client = client;
        this.settle = settle;
    }

    /** Where such a call goes. */
    static String path(Call.Kind kind) {
        return switch (kind) {
            case PING -> PING;
            case PING_REQUEST -> PING_REQUEST;
        };
    }

    List<PeerRoute> all() {
        return List.of(route(PING, Message.MAX_BYTES, this::ping),
                route(PING_REQUEST, Message.MAX_BYTES, this::pingForAnother),
                route(EXCHANGE, MemberExchange.MAX_BYTES, request -> exchange.answer(request, System.nanoTime())));
    }

    private byte[] ping(byte[] request) {
        byte[] answer = swim.answer(request, System.nanoTime());
        settle.run();
        return answer;
    }

    private byte[] pingForAnother(byte[] request) {
        if (!relays.tryAcquire()) {
            throw BUSY.because("too many pings are made for others", RETRY);
        }
        try {
            Relay relay = swim.help(request, System.nanoTime());
            byte[] answer = swim.helped(relay, relay.call().flatMap(this::reply), System.nanoTime());
            settle.run();
            return answer;
        } finally {
            relays.release();
        }
    }

    private Optional<byte[]> reply(Call call) {
        try {
            return Optional.of(client.call(call.to(), call.url(), path(call.kind()), List.of(ByteBuffer.wrap(call.body())),
                    call.timeout(), Message.MAX_BYTES));
        } catch (PeerFailure | ProblemException failure) {
            return Optional.empty();
        }
    }

    /** A route that nodes may call before they are members. The body names the sender. */
    private static PeerRoute route(String path, int mostBytes, UnaryOperator<byte[]> answer) {
        return new PeerRoute.Of(path, mostBytes, false, (sender, body) -> List.of(ByteBuffer.wrap(answer.apply(body))));
    }
}
