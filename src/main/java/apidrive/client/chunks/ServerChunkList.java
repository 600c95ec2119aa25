package apidrive.client.chunks;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestBuilder;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;

/** Lists the chunks of a server through its admin route, a page at a time, so that memory use stays constant. */
public final class ServerChunkList {
    private final ServerUrl server;
    private final NodeQuery query;
    private String after = "";
    private boolean isAtEnd;

    public ServerChunkList(NodeQuery query) {
        this.server = query.server();
        this.query = query;
    }

    /** Returns the next page as a manifest, without expired chunks; empty after the last page. */
    public Optional<Manifest> next() throws InterruptedException {
        if (isAtEnd) {
            return Optional.empty();
        }
        Document page = query.get(server.admin("chunks?limit=1000&after=" + after));
        List<?> chunks = page.get("Chunks", List.class).orElseThrow(this::unreadable);
        ManifestBuilder builder = new ManifestBuilder(server.toString());
        int order = 0;
        for (Object one : chunks) {
            Document chunk = (Document) one;
            if (chunk.get("Pinned", Boolean.class).orElse(false) || chunk.get("LeasedUntil").isPresent()) {
                add(builder, order++, chunk);
            }
        }
        Optional<ChunkId> next = page.id("Next");
        isAtEnd = next.isEmpty();
        if (!isAtEnd && next.get().toString().compareTo(after) <= 0) {
            throw unreadable();  // the listing would never end
        }
        after = next.map(ChunkId::toString).orElse("");
        return Optional.of(builder.build());
    }

    private void add(ManifestBuilder builder, int order, Document chunk) {
        List<URI> here = List.of(server.retrieve());
        OptionalInt size = OptionalInt.of((int) chunk.number("Size").orElseThrow(this::unreadable));
        Optional<Digest> digest = chunk.text("Sha256").flatMap(Digest::parse);
        builder.add(order, chunk.id("Id").orElseThrow(this::unreadable), here, size, digest);
    }

    private CommandFailure unreadable() {
        return new CommandFailure(ExitCode.FAILED, server + ": its list of chunks cannot be read");
    }
}
