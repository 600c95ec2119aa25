package apidrive.bench.contender;

import java.util.List;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.server.FileHost;
import apidrive.bench.server.FileKind;
import apidrive.bench.server.Server;

/** Writes blocks to a file server, each under a new name. */
public final class FileStore implements Contender {
    public static final String TYPE = "application/octet-stream";

    private final FileHost host;
    private final int clients;

    public FileStore(FileHost host, int clients) {
        this.host = host;
        this.clients = clients;
    }

    @Override
    public String name() {
        return host.label() + ": " + host.kind().method + " " + host.path() + "{name}, not flushed";
    }

    @Override
    public int clients() {
        return clients;
    }

    @Override
    public void prepare() throws Exception {
        host.server();
    }

    @Override
    public List<Server> servers() throws Exception {
        return List.of(host.server());
    }

    @Override
    public void cleanUp() throws Exception {
        host.clear();
    }

    @Override
    public Worker worker(int number) throws Exception {
        HttpConnection connection = new HttpConnection(host.server().port());
        byte[] request = HttpConnection.request(host.kind().method, host.path() + "0".repeat(FileKind.NAME_LENGTH),
                TYPE,
                new byte[RandomBlock.BYTES]);
        int bodyAt = request.length - RandomBlock.BYTES;
        int nameAt = host.kind().method.length() + 1 + host.path().length();
        RandomBlock block = new RandomBlock(request, bodyAt);
        return new Worker() {
            @Override
            public int exchange() throws Exception {
                block.next();
                System.arraycopy(host.kind().name(request, bodyAt, RandomBlock.BYTES), 0, request, nameAt,
                        FileKind.NAME_LENGTH);
                connection.exchange(request);
                return 1;
            }

            @Override
            public void close() throws Exception {
                connection.close();
            }
        };
    }
}
