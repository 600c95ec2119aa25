package apidrive.cluster.membership;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.cluster.membership.exchange.ExchangeFormat;
import apidrive.cluster.membership.exchange.MemberExchange;
import apidrive.cluster.membership.exchange.MemberListComparison;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Outage;
import com.google.common.collect.Comparators;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers peers. Contacts the seeds while this node is alone, and periodically exchanges member lists with a random
 * peer.
 */
final class Joiner {
    private static final Logger LOG = LoggerFactory.getLogger(Joiner.class);
    private static final Duration SEED_CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final Duration EXCHANGE_TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_TURNS = 100_000;  // per conversation: enough for two million members

    private final MemberExchange exchange;
    private final PeerClient client;
    private final Seeds seeds;
    private final Supplier<List<URI>> storedUrls;
    private final BooleanSupplier isAlone;
    private final BooleanSupplier hasLeft;
    private final Duration period;
    private final RejectionCounts rejections;
    private final Workers workers;
    private Duration pause = SEED_CHECK_INTERVAL;
    private long nextAttempt = System.nanoTime();

    /**
     * @param storedUrls the peer URLs stored in the database
     * @param isAlone whether no peer is reachable
     * @param hasLeft whether this node has left the network
     * @param period the time between exchanges of member lists
     */
    Joiner(MemberExchange exchange, PeerClient client, Seeds seeds, Supplier<List<URI>> storedUrls,
            BooleanSupplier isAlone, BooleanSupplier hasLeft, Duration period, RejectionCounts rejections,
            Workers workers) {
        this.exchange = exchange;
        this.client = client;
        this.seeds = seeds;
        this.storedUrls = storedUrls;
        this.isAlone = isAlone;
        this.hasLeft = hasLeft;
        this.period = period;
        this.rejections = rejections;
        this.workers = workers;
    }

    void start(Duration gossipPeriod) {
        workers.run(this::contactSeeds);
        scheduleExchange();
        if (client.signer().isClosed()) {
            callDeadMembers(gossipPeriod);
        }
    }

    /** Exchanges member lists with the node at this URL. */
    JoinResult join(URI url) {
        try {
            MemberListComparison conversation = exchange.begin();
            for (int turn = 0; turn < MAX_TURNS; turn++) {
                Optional<byte[]> request = conversation.request();
                if (request.isEmpty()) {
                    break;
                }
                conversation.receive(client.call(url, GossipRoutes.EXCHANGE, request.get(), EXCHANGE_TIMEOUT,
                        ExchangeFormat.MAX_BYTES), System.nanoTime());
            }
            return new JoinResult(url, conversation.partner().map(Announcement::id), Optional.empty());
        } catch (PeerFailure | ProblemException failure) {
            if (failure instanceof ProblemException refused && refused.problem() == Problem.PARTITION_MISMATCH) {
                rejections.reportMismatch(refused.detail());
            }
            LOG.debug("exchange failed url={} cause={}", url, failure.getMessage());
            return new JoinResult(url, Optional.empty(), Optional.of(failure.getMessage()));
        }
    }

    /**
     * Greets dead members by name, each about once a period from all nodes together. A new node at such an address so
     * learns within seconds that its disk was wiped. The answer does not matter: a member that is back rejoins itself.
     */
    private void callDeadMembers(Duration gossipPeriod) {
        workers.schedule(() -> callDeadMembers(gossipPeriod), gossipPeriod);
        exchange.partner().filter(partner -> partner.observed() == ObservedState.DEAD
                && partner.profile().declared() != AnnouncedState.LEFT).ifPresent(dead ->
                        exchange.begin().request().ifPresent(greeting -> client.send(dead.id(), dead.profile().url(),
                                GossipRoutes.EXCHANGE, List.of(ByteBuffer.wrap(greeting)), gossipPeriod,
                                ExchangeFormat.MAX_BYTES)));
    }

    private void scheduleExchange() {
        long jittered = (long) (period.toNanos() * ThreadLocalRandom.current().nextDouble(0.8, 1.2));
        workers.schedule(() -> {
            try {
                exchange.partner().ifPresent(partner -> join(partner.profile().url()));
            } finally {
                scheduleExchange();
            }
        }, Duration.ofNanos(jittered));
    }

    /**
     * Contacts the seeds when the seed file changes and, with back-off, while this node is alone. If it is still
     * alone, also tries the stored peers, which another WAR on this database may have found.
     */
    private void contactSeeds() {
        try {
            boolean isNew = seeds.refresh();
            boolean isDue = System.nanoTime() - nextAttempt >= 0 && !hasLeft.getAsBoolean() && isAlone.getAsBoolean();
            if (isNew || isDue) {
                seeds.urls().forEach(this::join);
                if (isAlone.getAsBoolean()) {
                    storedUrls.get().forEach(this::join);
                }
                Duration backOff = Comparators.min(pause.multipliedBy(2), MAX_PAUSE);
                pause = isAlone.getAsBoolean() ? backOff : SEED_CHECK_INTERVAL;
                nextAttempt = System.nanoTime()
                        + (long) (pause.toNanos() * ThreadLocalRandom.current().nextDouble(0.5, 1));
            }
        } catch (RuntimeException e) {
            if (!Outage.logIfOutage(e)) {
                LOG.error("joining failed; will retry", e);
            }
        }
        workers.schedule(this::contactSeeds, SEED_CHECK_INTERVAL);
    }
}
