package apidrive.bench.race;

import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

import apidrive.bench.client.Bucket;
import apidrive.bench.client.BucketClient;
import apidrive.bench.client.Payload;
import apidrive.bench.contender.Contender;
import apidrive.bench.race.Workload.Access;
import apidrive.bench.server.Server;

/** A workload on one entrant. Each client has one connection, and sends its next request after the last answer. */
abstract class Load implements Contender {
    private static final int LARGE_BYTES = 64 * Payload.MIB;  // a turn is then one file

    /** The size of the files, the number of clients, and how they reach the server. */
    record Shape(int bytes, int clients, Access access) {
    }

    /** One client's requests. */
    abstract class Client implements Worker {
        final BucketClient files;

        Client(int number) throws Exception {
            files = new BucketClient(bucket(number), shape.bytes());
        }

        /** Checks the outcome of the turn; this is not timed. */
        void verify() throws IOException {
        }

        @Override
        public final void close() throws IOException {
            try (files) {
                verify();
            }
        }
    }

    final Entrant entrant;
    final Shape shape;
    /** The folder of this load's files, in each of its buckets. */
    final String folder;
    private final String workload;

    Load(String workload, Entrant entrant, Shape shape) {
        this.workload = workload;
        this.entrant = entrant;
        this.shape = shape;
        this.folder = workload.replaceAll("\\W+", "-");
    }

    @Override
    public final String name() {
        return entrant.name() + ": " + workload;
    }

    @Override
    public final int clients() {
        return shape.clients();
    }

    @Override
    public final List<Server> servers() {
        return entrant.servers();
    }

    @Override
    public boolean isSingleExchange() {
        return shape.bytes() >= LARGE_BYTES;
    }

    @Override
    public void prepare() throws Exception {
        bucket(0).createFolder(folder);
    }

    /** Stores what the next turn, of this length, will use up. */
    void prepareTurn(Duration length) throws Exception {
    }

    final Bucket bucket(int client) throws Exception {
        return entrant.bucket(shape.access(), client);
    }

    /** Returns the key of the file with this seed. Random seeds give keys in random order. */
    final String key(long seed) {
        return folder + "/" + HexFormat.of().toHexDigits(seed);
    }
}
