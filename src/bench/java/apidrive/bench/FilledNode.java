package apidrive.bench;

import apidrive.bench.contender.SmallChunks;
import apidrive.bench.measure.Entry;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.Server;
import apidrive.bench.server.Testbed;

/** A node filled with small chunks, and its measurements. */
final class FilledNode {
    final String database;
    final int count;
    final SmallChunks chunks;
    final Entry retrieve;
    final Entry store;
    final Lazy<Server> server;
    double fillSeconds;

    FilledNode(Testbed testbed, String database, int clients, int count) {
        this.database = database;
        this.count = count;
        this.server = testbed.jetty(database, database, "--cache-bytes=0");
        this.chunks = new SmallChunks(new NodeHost("node", server), clients, count);
        this.retrieve = new Entry(chunks.retrieve());
        this.store = new Entry(chunks.store());
    }
}
