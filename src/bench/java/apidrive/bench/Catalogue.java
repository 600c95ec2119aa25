package apidrive.bench;

import static apidrive.bench.measure.Entry.atLeast;
import static apidrive.bench.measure.Entry.comparedWith;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import apidrive.bench.contender.BareInsert;
import apidrive.bench.contender.BareSelect;
import apidrive.bench.contender.FileRetrieve;
import apidrive.bench.contender.FileStore;
import apidrive.bench.contender.FileTransfer;
import apidrive.bench.contender.NodeRetrieve;
import apidrive.bench.contender.NodeStore;
import apidrive.bench.contender.ObjectReaders;
import apidrive.bench.contender.ObjectTransfer;
import apidrive.bench.contender.WithConnectionCount;
import apidrive.bench.measure.Entry;
import apidrive.bench.server.FileHost;
import apidrive.bench.server.ForeignServer;
import apidrive.bench.server.Hosts;
import apidrive.bench.server.NginxProcess;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.Testbed;
import apidrive.bench.server.TomcatProcess;
import apidrive.common.wire.ChunkId;

/** Lists all contenders in table order, with their comparisons. Listing starts no server. */
final class Catalogue {
    private static final int FEW = 8;  // connections; bare selects are faster with this many on a small machine
    private static final int MANY = 200;  // connections at once
    private static final double AS_FAST = 0.95;  // smaller differences are noise
    /** As a fraction of the chunk rate of many clients: an object uses one connection and needs three digests. */
    private static final double OBJECT_TARGET = 0.6;
    private static final double READERS_TARGET = 0.8;  // relative to a single reader

    private final Testbed testbed;
    private final Plan plan;
    private final Hosts hosts;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Entry> timed = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private Entry store;
    private Entry retrieveHot;

    Catalogue(Testbed testbed, Plan plan, Hosts hosts) throws IOException {
        this.testbed = testbed;
        this.plan = plan;
        this.hosts = hosts;
        listStores();
        listRetrievals();
        listForeign();
    }

    List<Entry> entries() {
        return entries;
    }

    /** Returns the entries whose latency is measured. */
    List<Entry> timed() {
        return timed;
    }

    /** Returns the reasons why contenders were skipped, one sentence each. */
    List<String> skipped() {
        return skipped;
    }

    Entry store() {
        return store;
    }

    Entry retrieveHot() {
        return retrieveHot;
    }

    private void listStores() {
        Entry single = add(new Entry(new BareInsert(testbed.pool(), plan.clients(), 1)));
        Entry eight = add(new Entry(new BareInsert(testbed.pool(), plan.clients(), 8)));
        Entry bulk = add(new Entry(new BareInsert(testbed.pool(), plan.clients(), 64)));
        Entry files = add(new Entry(new FileStore(hosts.fileServlet, plan.clients())));
        List<Entry.Comparison> ofRaw = new ArrayList<>(List.of(atLeast(0.75, eight), atLeast(1, files)));
        timed.add(single);
        if (NginxProcess.missing().isEmpty()) {
            Entry put = add(new Entry(new FileStore(hosts.nginx, plan.clients())));
            ofRaw.add(atLeast(0.5, put));
            timed.add(put);
        }
        store = add(new Entry(storeWith(NodeStore.Encoding.RAW), ofRaw.toArray(Entry.Comparison[]::new)));
        timed.add(store);
        add(new Entry(storeWith(NodeStore.Encoding.BSON), atLeast(AS_FAST, store)));
        add(new Entry(storeWith(NodeStore.Encoding.JSON), comparedWith(store)));
        Entry batch = add(new Entry(storeWith(NodeStore.Encoding.BATCH), atLeast(0.85, eight), comparedWith(bulk)));
        Entry few = add(new Entry(new WithConnectionCount(new NodeStore(NodeStore.Encoding.RAW, hosts.storing, FEW))));
        add(new Entry(new WithConnectionCount(new NodeStore(NodeStore.Encoding.RAW, hosts.storing, MANY)),
                atLeast(AS_FAST, few)));
        if (plan.fileMebibytes() > 0) {
            add(new Entry(FileTransfer.put(plan.fileMebibytes(), hosts.storing, testbed.folder().resolve("put")),
                    atLeast(0.8, store), comparedWith(batch)));
        }
        if (plan.objectMebibytes() > 0) {
            add(new Entry(ObjectTransfer.put(plan.objectMebibytes(), hosts.storing), atLeast(OBJECT_TARGET, store),
                    comparedWith(batch)));
        }
        TomcatProcess.missing().ifPresentOrElse(skipped::add, () -> {
            for (NodeStore.Encoding encoding : NodeStore.Encoding.values()) {
                add(new Entry(new NodeStore(encoding, hosts.tomcatStoring, plan.clients()),
                        comparedWith(entry(storeWith(encoding).name()))));
            }
        });
    }

    private void listRetrievals() {
        Entry select = add(new Entry(new BareSelect(testbed.pool(), Math.min(FEW, plan.clients()), hosts.keys)));
        if (plan.clients() > FEW) {
            add(new Entry(new BareSelect(testbed.pool(), plan.clients(), hosts.keys)));
        }
        Entry retrieved = add(new Entry(retrieve(hosts.cold, NodeRetrieve.Encoding.RAW, "cold", hosts.ids),
                atLeast(0.5, select)));
        add(new Entry(retrieve(hosts.cold, NodeRetrieve.Encoding.BSON, "cold", hosts.ids),
                atLeast(AS_FAST, retrieved)));
        List<Entry.Comparison> ofHot = new ArrayList<>(List.of(comparedWith(select)));
        add(new Entry(new FileRetrieve(hosts.fileServlet, plan.clients(), Hosts.HOT)));
        NginxProcess.missing().ifPresentOrElse(skipped::add, () -> {
            Entry got = add(new Entry(new FileRetrieve(hosts.nginx, plan.clients(), Hosts.HOT)));
            ofHot.add(atLeast(0.7, got));
            timed.add(got);
        });
        retrieveHot = add(new Entry(retrieve(hosts.hot, NodeRetrieve.Encoding.RAW, "hot", hosts.hotIds),
                ofHot.toArray(Entry.Comparison[]::new)));
        add(new Entry(retrieve(hosts.hot, NodeRetrieve.Encoding.BSON, "hot", hosts.hotIds),
                atLeast(AS_FAST, retrieveHot)));
        timed.addAll(List.of(retrieved, retrieveHot));
        Entry few = add(new Entry(hotOver(FEW)));
        add(new Entry(hotOver(MANY), atLeast(AS_FAST, few)));
        if (plan.fileMebibytes() > 0) {
            add(new Entry(FileTransfer.get(plan.fileMebibytes(), List.of(hosts.cold), testbed.folder().resolve("get")),
                    atLeast(0.8, retrieved)));
        }
        if (plan.objectMebibytes() > 0) {
            Entry one = add(new Entry(ObjectTransfer.get(plan.objectMebibytes(), hosts.cold, hosts.object),
                    atLeast(OBJECT_TARGET, retrieved)));
            add(new Entry(new ObjectReaders(plan.objectMebibytes(), hosts.cold, hosts.object),
                    atLeast(READERS_TARGET, one)));
        }
        if (TomcatProcess.missing().isEmpty()) {
            for (NodeRetrieve.Encoding encoding : NodeRetrieve.Encoding.values()) {
                String inJetty = retrieve(hosts.hot, encoding, "hot", hosts.hotIds).name();
                add(new Entry(retrieve(hosts.tomcatHot, encoding, "hot", hosts.hotIds), comparedWith(entry(inJetty))));
            }
        }
    }

    private void listForeign() throws IOException {
        if (plan.foreign() == null) {
            return;
        }
        ForeignServer server = ForeignServer.at(plan.foreign(), plan.foreignPid());
        FileHost host = new FileHost(plan.foreign().getAuthority(), plan.foreignKind(), server.path(),
                new Lazy<>(() -> server), null);
        Entry stores = add(new Entry(new FileStore(host, plan.clients()), comparedWith(store)));
        Entry retrieves = add(new Entry(new FileRetrieve(host, plan.clients(), Hosts.HOT), comparedWith(retrieveHot)));
        timed.addAll(List.of(stores, retrieves));
    }

    private Entry add(Entry entry) {
        entries.add(entry);
        return entry;
    }

    private Entry entry(String name) {
        return entries.stream().filter(entry -> entry.name().equals(name)).findFirst().orElseThrow();
    }

    private NodeStore storeWith(NodeStore.Encoding encoding) {
        return new NodeStore(encoding, hosts.storing, plan.clients());
    }

    private WithConnectionCount hotOver(int connections) {
        return new WithConnectionCount(new NodeRetrieve(NodeRetrieve.Encoding.RAW, "hot", hosts.hot, connections,
                hosts.hotIds));
    }

    private NodeRetrieve retrieve(NodeHost host, NodeRetrieve.Encoding encoding, String condition,
            Lazy<List<ChunkId>> from) {
        return new NodeRetrieve(encoding, condition, host, plan.clients(), from);
    }
}
