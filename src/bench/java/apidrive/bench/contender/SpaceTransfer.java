package apidrive.bench.contender;

import java.io.IOException;
import java.util.List;
import java.util.UUID;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.client.SpaceClient.Protocol;
import apidrive.bench.server.Server;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;

/** Uploads new files to a private space, or downloads one file repeatedly. {@code method} is PUT or GET. */
public record SpaceTransfer(SpaceClient client, Protocol protocol, String method, Body body, int clients)
        implements Contender {

    /** One random block, repeated. The node encrypts each file with a new key, so all stored chunks differ. */
    public record Body(byte[] block, int blocks, String sha256) {
        public static Body ofBlocks(int blocks) {
            byte[] block = new RandomBlock().next();
            Hasher hasher = Hashing.sha256().newHasher();
            for (int i = 0; i < blocks; i++) {
                hasher.putBytes(block);
            }
            return new Body(block, blocks, hasher.hash().toString());
        }

        long length() {
            return (long) blocks * block.length;
        }

        public void put(SpaceClient client, Protocol protocol, String path, HttpConnection connection)
                throws IOException {
            connection.send(client.head(protocol, "PUT", path, length(), sha256));
            for (int i = 1; i < blocks; i++) {
                connection.send(block);
            }
            connection.exchange(block);
        }
    }

    @Override
    public String name() {
        String size = body.length() < 1 << 20 ? (body.length() >> 10) + " KiB" : (body.length() >> 20) + " MiB";
        return protocol.label + ": " + method + " of " + size;
    }

    @Override
    public void prepare() throws IOException {
        try (HttpConnection connection = new HttpConnection(client.node().port())) {
            body.put(client, Protocol.NATIVE, storedPath(), connection);
        }
    }

    @Override
    public List<Server> servers() {
        return List.of(client.node());
    }

    @Override
    public Worker worker(int number) throws IOException {
        HttpConnection connection = new HttpConnection(client.node().port());
        return new Worker() {
            @Override
            public int exchange() throws IOException {
                if (method.equals("PUT")) {
                    body.put(client, protocol, "bucket/" + UUID.randomUUID(), connection);
                } else {
                    get(connection);
                }
                return body.blocks();
            }

            @Override
            public void close() throws IOException {
                connection.close();
            }
        };
    }

    private void get(HttpConnection connection) throws IOException {
        connection.exchange(client.request(protocol, "GET", storedPath()));
        if (connection.bodyLength() != body.length()) {
            throw new IOException("wrong file length: received " + connection.bodyLength() + " bytes");
        }
    }

    private String storedPath() {
        return "bucket/" + body.sha256();
    }
}
