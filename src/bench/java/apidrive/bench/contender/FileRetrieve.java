package apidrive.bench.contender;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.server.FileHost;
import apidrive.bench.server.Server;
import apidrive.common.wire.Digest;

/** Reads files from a file server in random order. */
public final class FileRetrieve implements Contender {
    private static final int SAMPLE = 64;  // one digest is checked per this many exchanges

    private final FileHost host;
    private final int clients;
    private final int files;

    public FileRetrieve(FileHost host, int clients, int files) {
        this.host = host;
        this.clients = clients;
        this.files = files;
    }

    @Override
    public String name() {
        return host.label() + ": GET " + host.path() + "{name}, hot";
    }

    @Override
    public int clients() {
        return clients;
    }

    @Override
    public void prepare() throws Exception {
        host.preloaded(files);
    }

    @Override
    public List<Server> servers() throws Exception {
        return List.of(host.server());
    }

    @Override
    public Worker worker(int number) throws Exception {
        HttpConnection connection = new HttpConnection(host.server().port());
        List<Map.Entry<String, Digest>> preloaded = List.copyOf(host.preloaded(files).entrySet());
        List<byte[]> requests = preloaded.stream()
                .map(file -> HttpConnection.get(host.path() + file.getKey())).toList();
        return new Worker() {
            private int exchanges;

            @Override
            public int exchange() throws Exception {
                int index = ThreadLocalRandom.current().nextInt(requests.size());
                connection.exchange(requests.get(index));
                boolean isSampled = exchanges++ % SAMPLE == 0;
                boolean hasWrongDigest = isSampled
                        && !Digest.of(connection.body()).equals(preloaded.get(index).getValue());
                if (connection.bodyLength() != RandomBlock.BYTES || hasWrongDigest) {
                    throw new IllegalStateException("wrong bytes for " + preloaded.get(index).getKey());
                }
                return 1;
            }

            @Override
            public void close() throws Exception {
                connection.close();
            }
        };
    }
}
