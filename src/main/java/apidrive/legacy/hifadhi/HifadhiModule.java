package apidrive.legacy.hifadhi;

import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.cluster.status.Capacity;
import apidrive.common.config.HifadhiConfig;
import apidrive.common.job.Job;
import apidrive.directory.protocols.legacy.HifadhiInstances;
import apidrive.directory.protocols.legacy.HifadhiSpace;
import apidrive.http.Drives;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ObjectResponder;
import apidrive.http.route.Protocol;

/** Creates the parts of the protocol, and owns their threads and connections. */
public final class HifadhiModule implements AutoCloseable {
    /** The drive services that the protocol depends on. */
    public record Parts(Drives drives, HifadhiSpace space, HifadhiInstances instances, ObjectResponder responder,
            Authenticator authenticator, Supplier<Capacity> capacity) {
    }

    private final Shard shard;
    private final Protocol protocol;
    private final List<Job> jobs;

    public HifadhiModule(HifadhiConfig config, Parts parts, InstantSource clock) {
        LocalFiles local = new LocalFiles(parts.drives(), parts.space(), config.ownName());
        FileCache cache = new FileCache(local, parts.space(), parts.capacity(), config.cacheBytes());
        ShardClient client = new ShardClient(config.key());
        InstanceStatistics statistics = new InstanceStatistics(parts.space(), parts.capacity());
        Registration registration = new Registration(config, client, parts.instances(), local, statistics);
        RemoteFiles remote = new RemoteFiles(client, cache, parts.responder());
        RequestLog log = new RequestLog(clock);
        this.shard = new Shard(parts.instances(), registration, client, local);
        List<Route> routes = Stream.of(
                new ReadRoutes(local, remote, shard, parts.responder()).routes(),
                new WriteRoutes(local, cache, shard, parts.capacity()).routes(),
                new AccessRoutes(local, parts.space(), shard).routes(),
                new CacheRoutes(local, remote, cache, shard).routes(),
                new ShardRoutes(shard, registration, parts.instances(), local, statistics).routes(),
                new StatusRoutes(parts.space(), registration, statistics, parts.capacity(), log).routes())
                .flatMap(List::stream).toList();
        this.protocol = new HifadhiProtocol(routes, config, parts.authenticator(), log);
        this.jobs = config.key().isEmpty() ? List.of()
                : List.of(new ShardJob(registration, shard), new CleanupJob(parts.space(), cache));
    }

    public Protocol protocol() {
        return protocol;
    }

    public List<Job> jobs() {
        return jobs;
    }

    @Override
    public void close() {
        shard.close();
    }
}
