package apidrive.api.objects;

import java.io.OutputStream;
import java.net.URI;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.common.manifest.ManifestWriter;
import apidrive.common.wire.ChunkId;
import apidrive.http.AbortedResponseFilter;
import apidrive.object.read.OpenObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.StreamingOutput;

/** Streams an object's manifest (the {@code .apidrive} file) while reading its tree. */
final class ManifestExport implements StreamingOutput {
    private final String name;
    private final OpenObject object;
    private final Function<ChunkId, Stream<URI>> servers;
    private final HttpServletRequest request;

    /**
     * {@code servers} returns the base URLs of the servers for a chunk, best first. The answer to {@code request} is
     * aborted if the tree cannot be read completely.
     */
    ManifestExport(String name, OpenObject object, Function<ChunkId, Stream<URI>> servers,
            HttpServletRequest request) {
        this.name = name;
        this.object = object;
        this.servers = servers;
        this.request = request;
    }

    @Override
    public void write(OutputStream out) {
        AbortedResponseFilter.guard(request, "manifest of an object",
                () -> ManifestWriter.write(name, object.leaves(), this::urls, out));
    }

    private List<URI> urls(ChunkId id) {
        return servers.apply(id).distinct().limit(ManifestWriter.EXPECTED_URLS)
                .map(base -> URI.create(base + "/api/drive/retrieve")).toList();
    }
}
