package apidrive.cluster.membership;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

import apidrive.cluster.membership.exchange.ExchangeFormat;
import apidrive.cluster.membership.exchange.MemberExchange;
import apidrive.cluster.membership.swim.Call;
import apidrive.cluster.membership.swim.Message;
import apidrive.cluster.membership.swim.Relay;
import apidrive.cluster.membership.swim.Swim;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.batch.Bulkhead;
import apidrive.common.problem.ProblemException;

/** The routes of the membership protocol. Non-members may call them, because that is how a node joins. */
final class GossipRoutes {
    /** The path for exchanging member lists. */
    static final String EXCHANGE = "/api/peer/exchange";
    private static final String PING = "/api/peer/ping";
    private static final String PING_REQUEST = "/api/peer/ping-request";
    private static final int MAX_RELAYS = 16;  // each holds one of the container's threads until its ping is over
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Swim swim;
    private final MemberExchange exchange;
    private final PeerClient client;
    private final Runnable admitPending;
    private final Bulkhead relays = new Bulkhead(MAX_RELAYS, 0, "too many pings are being relayed", RETRY);

    /** Creates the routes; {@code admitPending} asynchronously admits the announcements received. */
    GossipRoutes(Swim swim, MemberExchange exchange, PeerClient client, Runnable admitPending) {
        this.swim = swim;
        this.exchange = exchange;
        this.client = client;
        this.admitPending = admitPending;
    }

    static String path(Call.Kind kind) {
        return switch (kind) {
            case PING -> PING;
            case PING_REQUEST -> PING_REQUEST;
        };
    }

    List<PeerRoute> all() {
        return List.of(route(PING, Message.MAX_BYTES, this::ping),
                route(PING_REQUEST, Message.MAX_BYTES, this::relayPing),
                route(EXCHANGE, ExchangeFormat.MAX_BYTES, request -> exchange.answer(request, System.nanoTime())));
    }

    private byte[] ping(byte[] request) {
        byte[] answer = swim.answer(request, System.nanoTime());
        admitPending.run();
        return answer;
    }

    private byte[] relayPing(byte[] request) {
        Bulkhead.Permit permit = relays.acquire();
        try (permit) {
            Relay relay = swim.startRelay(request, System.nanoTime());
            byte[] answer = swim.finishRelay(relay, relay.call().flatMap(this::send), System.nanoTime());
            admitPending.run();
            return answer;
        }
    }

    private Optional<byte[]> send(Call call) {
        try {
            return Optional.of(client.call(call.to(), call.url(), path(call.kind()),
                    List.of(ByteBuffer.wrap(call.body())), call.timeout(), Message.MAX_BYTES));
        } catch (PeerFailure | ProblemException failure) {
            return Optional.empty();
        }
    }

    /** A route that nodes may call before they are members. The body names the sender. */
    private static PeerRoute route(String path, int maxBytes, UnaryOperator<byte[]> answer) {
        return new PeerRoute.Of(path, maxBytes, false, (sender, body) -> List.of(ByteBuffer.wrap(answer.apply(body))));
    }
}
