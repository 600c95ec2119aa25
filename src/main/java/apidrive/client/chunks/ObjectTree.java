package apidrive.client.chunks;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.Http;
import apidrive.client.http.RetryPolicy;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestBuilder;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.TreeNode;
import apidrive.common.tree.TreeShape;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Disposition;

/** Reads and verifies the tree of an object, and turns it into a manifest for downloading its chunks. */
public final class ObjectTree {
    /** Carries an interruption through {@link TreeWalk}, which allows no checked exceptions. */
    private static final class Interrupted extends RuntimeException {
        private final transient InterruptedException cause;

        private Interrupted(InterruptedException cause) {
            super(cause);
            this.cause = cause;
        }
    }

    private final Http http;
    private final List<ServerUrl> servers;
    private final Duration retryTimeout;

    /** Asks the servers in order; there must be at least one. */
    public ObjectTree(Http http, List<ServerUrl> servers, Duration retryTimeout) {
        this.http = http;
        this.servers = servers;
        this.retryTimeout = retryTimeout;
    }

    /** Returns a manifest of the object's leaves. Its name comes from a server, or else is the id of the root. */
    public Manifest manifest(ChunkId id) throws InterruptedException {
        Chunk chunk = Chunk.of(chunk(id));
        if (!chunk.id().equals(id)) {
            throw new CommandFailure(ExitCode.FAILED, "the servers returned the wrong bytes for " + id);
        }
        TreeNode root = TreeNode.root(TreeShape.STANDARD, chunk);
        ManifestBuilder manifest = new ManifestBuilder(name(id));
        List<URI> urls = servers.stream().map(ServerUrl::retrieve).toList();
        TreeWalk leaves = new TreeWalk(TreeShape.STANDARD, root, 0, root.bytes(), this::node);
        try {
            for (long order = 0; leaves.hasNext(); order++) {
                TreeWalk.Leaf leaf = leaves.next();
                manifest.add(order, ChunkId.of(leaf.digest()), urls, OptionalInt.of(leaf.size()),
                        Optional.of(leaf.digest()));
            }
        } catch (Interrupted e) {
            throw e.cause;
        }
        return manifest.build();
    }

    private byte[] node(Digest digest) {
        try {
            return chunk(ChunkId.of(digest));
        } catch (InterruptedException e) {
            throw new Interrupted(e);
        }
    }

    private byte[] chunk(ChunkId id) throws InterruptedException {
        String lastError = "";
        for (ServerUrl server : servers) {
            try {
                ServerResponse answer = new RetryPolicy(retryTimeout)
                        .send(server, () -> http.get(server.chunk(id), Chunk.MAX_BYTES));
                if (answer.isSuccess()) {
                    return answer.body();
                }
                lastError = server + ": " + answer.describe();
            } catch (CommandFailure e) {
                lastError = e.getMessage();
            }
        }
        throw new CommandFailure(ExitCode.FAILED, "chunk " + id + " of the object is not available: " + lastError);
    }

    private String name(ChunkId id) throws InterruptedException {
        for (ServerUrl server : servers) {
            try {
                Optional<String> name = http.head(server.object(id)).get().headers().firstValue("Content-Disposition")
                        .flatMap(Disposition::fileName);
                if (name.isPresent()) {
                    return name.get();
                }
            } catch (ExecutionException | ProblemException _) {
                continue;  // the name is optional
            }
        }
        return id.toString();
    }
}
