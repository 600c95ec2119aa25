package apidrive.http.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.batch.FairQueue;
import apidrive.common.gate.GateLimits;
import apidrive.common.gate.RequestClass;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** Admits the requests of a node: one {@link FairQueue} for each {@link RequestClass}. Thread-safe. */
public final class Gate {
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final int MAX_KNOWN_SENDERS = 20_000;  // about 4 MB

    private final GateLimits limits;
    private final Map<RequestClass, FairQueue> queues = new EnumMap<>(RequestClass.class);
    /** A request needs a place before its credential can be checked, so the gate goes by the last check. */
    private final Cache<String, String> accountsBySender =
            Caffeine.newBuilder().maximumSize(MAX_KNOWN_SENDERS).executor(Runnable::run).build();

    public Gate(GateLimits limits, MeterRegistry metrics) {
        this.limits = limits;
        for (RequestClass type : RequestClass.values()) {
            FairQueue queue = new FairQueue(limits.places(type), limits.queueLength());
            queues.put(type, queue);
            Stream.of(Gauge.builder("apidrive.gate.places", () -> limits.places(type))
                            .description("Requests of a class that may run at a time: light, transfer, heavy, "
                                    + "password or admin"),
                    Gauge.builder("apidrive.gate.running", queue::running).description("Requests that run now"),
                    Gauge.builder("apidrive.gate.waiting", queue::waiting).description("Requests that wait to run"))
                    .forEach(gauge -> gauge.tag("class", LowerCase.of(type.name())).register(metrics));
        }
    }

    static ProblemException busy() {
        return BUSY.because("too many requests are waiting; try again in a few seconds", RETRY);
    }

    GateLimits limits() {
        return limits;
    }

    /** Asks for a place. The caller must release the ticket. */
    FairQueue.Ticket enter(RequestClass type, String client) {
        return queues.get(type).enter(client);
    }

    /** Returns a place if the client can have one at once. The caller must release the ticket. */
    Optional<FairQueue.Ticket> tryEnter(RequestClass type, String client) {
        return queues.get(type).tryEnter(client);
    }

    /** Returns the account that this sender's credential last belonged to; otherwise its address. */
    String clientOf(Sender sender) {
        return sender.credentialHash().map(accountsBySender::getIfPresent).orElse(sender.address());
    }

    /** Makes the next requests of a sender count against this client. */
    void remember(Sender sender, String client) {
        sender.credentialHash().ifPresent(hash -> accountsBySender.put(hash, client));
    }
}
