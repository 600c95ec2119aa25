package apidrive.bench.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.bench.Lazy;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.contender.FileStore;
import apidrive.common.wire.Digest;

/** A file server, and the files that it keeps for read benchmarks. */
public final class FileHost {
    private final String label;
    private final FileKind kind;
    private final String path;
    private final Lazy<Server> server;
    private final Path files;
    private final Map<String, Digest> preloaded = new LinkedHashMap<>();

    /** {@code path} is the URL prefix of all names; {@code files} is the server's folder, or null if unknown. */
    public FileHost(String label, FileKind kind, String path, Lazy<Server> server, Path files) {
        this.label = label;
        this.kind = kind;
        this.path = path + kind.prefix;
        this.server = server;
        this.files = files;
    }

    public String label() {
        return label;
    }

    public FileKind kind() {
        return kind;
    }

    /** Returns the URL prefix of all names. */
    public String path() {
        return path;
    }

    public Server server() throws Exception {
        return server.get();
    }

    /** Names and digests of {@code count} files, stored at the first call. */
    public Map<String, Digest> preloaded(int count) throws Exception {
        try (HttpConnection connection = new HttpConnection(server().port())) {
            RandomBlock block = new RandomBlock();
            while (preloaded.size() < count) {
                byte[] bytes = block.next();
                String name = new String(kind.name(bytes, 0, bytes.length), StandardCharsets.US_ASCII);
                connection.exchange(HttpConnection.request(kind.method, path + name, FileStore.TYPE, bytes));
                preloaded.put(name, Digest.of(bytes));
            }
        }
        return preloaded;
    }

    /** Deletes all files except those for read benchmarks. */
    public void clear() throws IOException {
        if (files == null) {
            return;
        }
        try (Stream<Path> all = Files.list(files)) {
            for (Path file : (Iterable<Path>) all::iterator) {
                if (!preloaded.containsKey(file.getFileName().toString())) {
                    Files.delete(file);
                }
            }
        }
    }
}
