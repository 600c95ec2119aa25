package apidrive.api.object;

import java.io.OutputStream;
import java.net.URI;
import java.util.List;

import apidrive.api.http.AbortedResponseFilter;
import apidrive.batch.Bulkhead;
import apidrive.manifest.ManifestWriter;
import apidrive.object.read.OpenObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.StreamingOutput;

/** Streams an object's manifest (the {@code .apidrive} file) while reading its tree. */
final class ManifestExport implements StreamingOutput {
    private final String name;
    private final OpenObject object;
    private final URI retrieve;
    private final Bulkhead.Permit permit;
    private final HttpServletRequest request;

    /**
     * {@code base} is the URL of a server that serves the chunks. The answer to {@code request} is aborted if the tree
     * cannot be read completely.
     */
    ManifestExport(String name, OpenObject object, String base, Bulkhead.Permit permit,
            HttpServletRequest request) {
        this.name = name;
        this.object = object;
        this.retrieve = URI.create(base + "/api/drive/retrieve");
        this.permit = permit;
        this.request = request;
    }

    @Override
    public void write(OutputStream out) {
        AbortedResponseFilter.guard(request, "manifest of an object", () -> {
            try (permit) {
                ManifestWriter.write(name, object.leaves(), List.of(retrieve), out);
            }
        });
    }
}
