package apidrive.bench.server;

import java.util.List;
import java.util.UUID;

import apidrive.bench.Lazy;
import apidrive.bench.Plan;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.contender.BareSelect;
import apidrive.bench.contender.ObjectTransfer;
import apidrive.common.wire.ChunkId;

/** The servers and test data that contenders share. Each server starts on first use. */
public final class Hosts {
    /** Chunks that fit into any cache. */
    public static final int HOT = 256;

    /** The chunks for read benchmarks, and the growth of the database per stored byte. */
    public record Preloaded(List<ChunkId> ids, double databaseRatio) {
    }

    private static final String TOMCAT = "node in Tomcat";

    private final Testbed testbed;
    private final Plan plan;
    public final NodeHost storing;
    public final NodeHost cold;
    public final NodeHost hot;
    public final NodeHost tomcatStoring;
    public final NodeHost tomcatHot;
    public final FileHost fileServlet;
    public final FileHost nginx;
    public final Lazy<Preloaded> preloaded = new Lazy<>(this::fill);
    public final Lazy<List<ChunkId>> ids = new Lazy<>(() -> preloaded.get().ids());
    public final Lazy<List<ChunkId>> hotIds;
    /** The path of an object in the node without a cache. */
    public final Lazy<String> object;
    /** Keys of rows in the plain table. */
    public final Lazy<List<UUID>> keys;

    public Hosts(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
        storing = new NodeHost("node", testbed.jetty("storing", Testbed.STORED), this::clear);
        cold = new NodeHost("node", testbed.jetty("cold", Testbed.PRELOADED, "--cache-bytes=0"));
        hot = new NodeHost("node", testbed.jetty("hot", Testbed.PRELOADED));
        tomcatStoring = new NodeHost(TOMCAT, testbed.tomcat("tomcat-storing", Testbed.STORED), this::clear);
        tomcatHot = new NodeHost(TOMCAT, testbed.tomcat("tomcat-hot", Testbed.PRELOADED));
        fileServlet = files("file servlet", FileKind.SOS, "servlet", FileServerProcess::new);
        nginx = files("nginx", FileKind.PLAIN, "nginx", NginxProcess::new);
        hotIds = new Lazy<>(() -> ids.get().subList(0, Math.min(HOT, plan.chunks())));
        object = new Lazy<>(() -> ObjectTransfer.store(cold.port(), plan.objectMebibytes()));
        keys = new Lazy<>(() -> BareSelect.fill(testbed.pool().get(), plan.chunks()));
    }

    private FileHost files(String label, FileKind kind, String name, Testbed.Factory<Server> factory) {
        return new FileHost(label, kind, "", testbed.lazy(name, factory),
                testbed.folder().resolve(name).resolve("files"));
    }

    private void clear() throws Exception {
        testbed.databases().clear(Testbed.STORED);
    }

    /** Fills the empty database through the node that has no cache. */
    private Preloaded fill() throws Exception {
        cold.server().get();
        long empty = testbed.databases().bytes(Testbed.PRELOADED);
        List<ChunkId> stored = cold.fill(plan.chunks());
        return new Preloaded(stored,
                (testbed.databases().bytes(Testbed.PRELOADED) - empty) / (double) RandomBlock.BYTES / plan.chunks());
    }
}
