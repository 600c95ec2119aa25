package apidrive.cluster.membership;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.cluster.membership.exchange.MemberExchange;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.AnnouncementPolicy;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.SignedAnnouncementPolicy;
import apidrive.cluster.membership.swim.Call;
import apidrive.cluster.membership.swim.LocalMember;
import apidrive.cluster.membership.swim.Message;
import apidrive.cluster.membership.swim.Swim;
import apidrive.cluster.membership.swim.SwimSettings;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.config.NodeConfig;
import apidrive.common.job.Job;
import apidrive.common.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * This node's membership in the network. Runs {@link Swim} and {@link MemberExchange} in real time over
 * {@link PeerClient}, discovers peers with {@link Joiner}, and saves the member list in {@link PeerTable}. Several
 * WARs on one database each do this on behalf of the same node. Thread-safe.
 */
public final class Membership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final Duration FORGET_AFTER = Duration.ofDays(7);
    private static final int SAVED_SEEDS = 8;
    private static final int WORKERS = 2;
    private static final int BLOCKING_WORKERS = 2;
    private static final int TICKS_PER_PERIOD = 10;

    private final NodeConfig.Network network;
    private final PeerTable store;
    private final PeerClient client;
    private final PeerAddress addresses;
    private final Supplier<Optional<NodeId>> directory;
    private final Supplier<LoadReport> loadMeter;
    private final RejectionCounts rejections = new RejectionCounts();
    private final MemberTable table;
    private final SwimSettings settings;
    private final Swim swim;
    private final MemberExchange exchange;
    private final Seeds seeds;  // apart from the joiner's, which must see each change of the file
    private final Joiner joiner;
    private final MembershipPersister persister;
    private final DuplicateNodeDetector duplicates;
    private final boolean isReachable;
    private final AtomicLong sequence = new AtomicLong();
    private final AtomicBoolean isAdmissionQueued = new AtomicBoolean();
    private final Workers ticker = new Workers("apidrive-gossip", 1);
    private final Workers workers = new Workers("apidrive-gossip-worker", WORKERS);
    private final Workers blockingWorkers = new Workers("apidrive-join", BLOCKING_WORKERS);
    private volatile LoadReport loadReport = LoadReport.NONE;
    private volatile AnnouncedState declared;

    /**
     * Restores this node and its member list from the database. Nothing is sent before {@link #start}.
     *
     * @param own this node's row from {@code store}
     * @param profile the profile to announce; its state is replaced with the one in {@code own}
     * @param directory returns the directory that this node serves, which it may learn later; must be fast
     * @param loadMeter measures this node's load; called periodically and may be slow
     */
    public Membership(NodeConfig.Network network, Duration gossipPeriod, PeerTable store, PeerTable.Own own,
            Profile profile, Supplier<Optional<NodeId>> directory, PeerAddress addresses, PeerClient client,
            Supplier<LoadReport> loadMeter) {
        this.network = network;
        this.store = store;
        this.client = client;
        this.addresses = addresses;
        this.directory = directory;
        this.loadMeter = loadMeter;
        this.declared = own.declared();
        this.settings = settings(gossipPeriod);
        this.isReachable = isAllowed(profile.url());
        this.table = new MemberTable(network.healDelay(), FORGET_AFTER);
        this.duplicates = new DuplicateNodeDetector(own.key(), store, client, rejections);
        duplicates.add(profile.url());
        store.forEach(network.name(), (id, announcement, observed, since) -> {
            if (id.equals(own.key().id())) {
                duplicates.add(Announcement.of(announcement).profile().url());
            } else {
                table.restore(announcement, observed, since);
            }
        });
        this.persister = new MembershipPersister(network.name(), store, table, sequence::get, own.sequence(),
                this::refresh);
        SignedAnnouncementPolicy signed = new SignedAnnouncementPolicy(network.name(), client::mayCall, rejections);
        AnnouncementPolicy policy = announcement -> {
            Optional<Announcement> admitted = signed.admit(announcement);
            admitted.filter(accepted -> accepted.id().equals(own.key().id()))
                    .ifPresent(accepted -> duplicates.add(accepted.profile().url()));
            return admitted;
        };
        Profile current = profile.withState(own.declared()).withDirectory(directory.get());
        LocalMember self = new LocalMember(own.key(), network.name(), current, own.sequence(), table,
                announcement -> sequence.accumulateAndGet(announcement.sequence(), Math::max));
        this.swim = new Swim(settings, self, table, policy, rejections, new SplittableRandom(), () -> loadReport,
                System.nanoTime());
        this.exchange = new MemberExchange(swim, table, policy, rejections);
        this.seeds = new Seeds(network.join(), network.joinFile(), addresses);
        this.joiner = new Joiner(exchange, client, new Seeds(network.join(), network.joinFile(), addresses),
                () -> store.randomUrls(network.name(), SAVED_SEEDS), this::isAlone,
                () -> declared == AnnouncedState.LEFT, settings.exchange(), rejections, blockingWorkers);
    }

    /** Starts gossiping. If peers may not call this node's URL, it stays alone. */
    public void start() {
        announceDirectory();
        if (network.allowPrivatePeers() && network.isOpen()) {
            LOG.warn("APIDRIVE_ALLOW_PRIVATE_PEERS is set: any caller that announces a server can make this node "
                    + "call loopback and private addresses");
        }
        if (!isReachable) {
            boolean expectsPeers = !network.join().isEmpty() || network.joinFile().isPresent()
                    || !self().profile().url().getHost().equals("localhost");
            LOG.atLevel(expectsPeers ? Level.WARN : Level.DEBUG).log(
                    "this node stays alone: others may not call its url={} ; set APIDRIVE_URL, "
                            + "or APIDRIVE_ALLOW_PRIVATE_PEERS=true in a private network", self().profile().url());
            return;
        }
        store.recordStart();
        blockingWorkers.run(() -> {
            try {
                checkDuplicates();
            } finally {
                ticker.run(this::tick);
                joiner.start(settings.period());
            }
        });
    }

    /** Returns the URLs of the seeds and of a few saved members, without this node's. Works before {@link #start}. */
    public List<URI> contacts() {
        List<URI> seedUrls;
        synchronized (seeds) {
            seeds.refresh();
            seedUrls = seeds.urls();
        }
        return Stream.concat(seedUrls.stream(), store.randomUrls(network.name(), SAVED_SEEDS).stream())
                .filter(url -> !url.equals(self().profile().url())).distinct().toList();
    }

    /** The membership routes that peers call. */
    public List<PeerRoute> routes() {
        List<PeerRoute> routes = new ArrayList<>(new GossipRoutes(swim, exchange, client, this::admitPending).all());
        routes.add(duplicates);
        return routes;
    }

    public NodeId id() {
        return swim.id();
    }

    /** This node's newest announcement. */
    public Announcement self() {
        return swim.self();
    }

    /** Every known node. */
    public MemberTable table() {
        return table;
    }

    public RejectionCounts rejections() {
        return rejections;
    }

    /** The load that this node reports to peers; a few seconds old. */
    public LoadReport loadReport() {
        return loadReport;
    }

    /** Lifeguard's score of this node's own health, 0 (good) to 8. */
    public int localHealth() {
        return swim.localHealth();
    }

    /** Whether the node is on the member list, and so may call this one. */
    public boolean isMember(NodeId id) {
        return table.find(id).isPresent();
    }

    /**
     * Exchanges member lists with each URL in turn and returns the results. Throws PRECONDITION_FAILED if peers may
     * not call this node's own URL, and MALFORMED for an invalid peer URL.
     */
    public List<JoinResult> join(List<String> urls) {
        if (!isReachable) {
            throw PRECONDITION_FAILED.because("others may not call this node's own URL " + self().profile().url());
        }
        List<URI> parsed;
        try {
            parsed = urls.stream().map(addresses::parse).toList();
        } catch (PeerFailure refused) {
            throw MALFORMED.because(refused.getMessage(), refused);
        }
        return parsed.stream().map(joiner::join).toList();
    }

    /** Announces a new state of this node, and stores it so that it survives restarts. */
    public void declare(AnnouncedState state) {
        store.declare(state);
        announce(state);
    }

    /** Forgets a server that is dead or has left; returns false for any other id. */
    public boolean forget(NodeId id) {
        return table.forget(id);
    }

    /** The job that saves changes to the member list, reloads this node's state and measures its load. */
    public Job persister() {
        return persister;
    }

    /** Stops gossiping. Peers see this as a failure unless the node has announced that it left. */
    @Override
    public void close() {
        ticker.close();
        blockingWorkers.close();
        workers.close();
    }

    private void checkDuplicates() {
        blockingWorkers.schedule(this::checkDuplicates, settings.exchange());
        duplicates.check();
    }

    private boolean isAllowed(URI url) {
        try {
            addresses.parse(url.toString());
            return true;
        } catch (PeerFailure refused) {
            return false;
        }
    }

    private static SwimSettings settings(Duration period) {
        SwimSettings defaults = SwimSettings.DEFAULT;
        double factor = (double) period.toNanos() / defaults.period().toNanos();
        return new SwimSettings(period, scaled(defaults.timeout(), factor), defaults.helpers(),
                defaults.suspicionMultiplier(), defaults.maxSuspicionMultiplier(), defaults.confirmations(),
                defaults.retransmissions(), defaults.rumourBytes(), scaled(defaults.exchange(), factor));
    }

    private static Duration scaled(Duration duration, double factor) {
        return Duration.ofNanos((long) (duration.toNanos() * factor));
    }

    private void tick() {
        try {
            if (client.signer().fence().isEmpty()) {
                send(swim.tick(System.nanoTime()));
            }
        } catch (RuntimeException e) {
            LOG.error("gossip failed; continuing", e);
        }
        long maxDelay = settings.period().toNanos() / TICKS_PER_PERIOD;
        long minDelay = maxDelay / TICKS_PER_PERIOD;
        long delay = Math.max(minDelay, Math.min(maxDelay, swim.untilDue().toNanos()));
        ticker.schedule(this::tick, Duration.ofNanos(delay));
    }

    private void send(List<Call> calls) {
        calls.forEach(this::send);
    }

    private void send(Call call) {
        client.send(call.to(), call.url(), GossipRoutes.path(call.kind()), List.of(ByteBuffer.wrap(call.body())),
                call.timeout(), Message.MAX_BYTES).whenComplete((body, failure) -> workers.run(() -> {
                    if (failure != null) {
                        send(swim.onFailure(call, System.nanoTime()));
                    } else {
                        send(swim.onReply(call, body, System.nanoTime()));
                        admitPending();
                    }
                }));
    }

    /** Admits received announcements on a thread that may block on DNS. At most one run is queued. */
    private void admitPending() {
        if (isAdmissionQueued.compareAndSet(false, true)) {
            blockingWorkers.run(() -> {
                isAdmissionQueued.set(false);
                swim.admitPending(System.nanoTime());
            });
        }
    }

    private boolean isAlone() {
        return table.all().noneMatch(member -> member.reachable() && !member.id().equals(id()));
    }

    private synchronized void announce(AnnouncedState state) {
        declared = state;
        swim.announce(self().profile().withState(state));
    }

    /** Announces the directory if this node has learnt it since the last announcement. */
    private synchronized void announceDirectory() {
        Optional<NodeId> served = directory.get();
        if (served.isPresent()) {
            swim.announce(self().profile().withDirectory(served));
        }
    }

    private void refresh() {
        announceDirectory();
        loadReport = loadMeter.get();
        AnnouncedState state = store.declared();
        if (state != declared) {
            announce(state);
        }
    }
}
