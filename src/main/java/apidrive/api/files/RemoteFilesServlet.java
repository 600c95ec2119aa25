package apidrive.api.files;

import static apidrive.problem.Problem.DIRECTORY_AWAY;
import static apidrive.problem.Problem.PEER_FAILED;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.directory.FileVersion;
import apidrive.door.api.Admission;
import apidrive.door.api.Answer;
import apidrive.door.api.Negotiation;
import apidrive.door.api.Traffic;
import apidrive.door.object.Handout;
import apidrive.door.object.StoreRequest;
import apidrive.manifest.Label;
import apidrive.object.Condition;
import apidrive.object.ObjectPins;
import apidrive.object.ObjectReader;
import apidrive.object.ObjectWriter;
import apidrive.object.OpenObject;
import apidrive.repair.NetworkChunks;
import apidrive.wire.Chunk;
import apidrive.wire.ChunkId;
import apidrive.wire.Document;
import apidrive.wire.Format;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Serves files and folders whose directory is on another node. That node checks rights and changes the directory. This
 * node stores and reads the bytes.
 */
public final class RemoteFilesServlet extends FileRoutes {
    private static final long serialVersionUID = 1L;
    private static final Duration PINNING = Duration.ofSeconds(5);  // until all copies of the chunks have the pin of the file
    private static final Duration TEMPORARY = Duration.ofHours(1);  // more than the other node needs to pin the chunks

    /** The objects that the servlet calls. */
    public record Parts(ObjectWriter writer, ObjectReader reader, ObjectPins pins, Handout handout, NetworkChunks chunks) {
    }

    private final transient Parts parts;
    private final transient DirectoryNode directory;

    /** {@code directory} returns the URL of the other node, without a slash at its end. */
    public RemoteFilesServlet(Supplier<URI> directory, Parts parts, Traffic traffic, Admission admission) {
        super(parts.handout(), traffic, admission);
        this.parts = parts;
        this.directory = new DirectoryNode(directory);
    }

    @Override
    Answer get(FileRequest request) {
        if (request.path().isFolder() || request.has("versions") || request.has("trash") || request.isSet("info")) {
            return forward(request);
        }
        Map<String, String> query = new HashMap<>(Map.of("info", ""));
        request.version().ifPresent(version -> query.put("version", version.toString()));
        Answer answer = send(request, "GET", query, Format.JSON_TYPE);
        if (answer.status() != 200) {
            return answer;
        }
        Document info = Format.JSON.readDocument(answer.body());
        ChunkId root = info.id("Root").orElseThrow(() -> PEER_FAILED.because("the directory's answer has no root"));
        OpenObject object = parts.reader().open(root);
        FileVersion version = FileDocuments.version(info, object.object());
        if (!info.text("ETag").equals(Optional.of(FileDocuments.tag(version)))) {
            throw PEER_FAILED.because("the stored bytes do not have the SHA-256 that the directory names");
        }
        return bytes(request, version, object);
    }

    /** Stores the bytes as a temporary object, and lets the other node make a file of it. */
    @Override
    Answer put(FileRequest request) throws IOException {
        if (request.path().isFolder() || request.has("root") || request.isSet("check")) {
            return forward(request);
        }
        HttpServletRequest http = request.http();
        StoreRequest sent = StoreRequest.of(http, null);
        if (sent.length() < 0 || sent.length() > Chunk.MAX_BYTES) {
            Answer check = send(request, "PUT", Map.of("check", ""), Negotiation.type(http));
            if (check.status() >= 400) {
                return check;
            }
        }
        Label label = new Label(sent.label().mediaType(), Optional.of(request.path().name()));
        ObjectPins.Stored stored = parts.writer().write(http.getInputStream(), Condition.ofSha256(sent.condition().expected()), label,
                FilesServlet.wish(request, parts.chunks()), () -> admit(http), parts.pins().keeper(Optional.of(TEMPORARY)));
        Answer answer = send(request, "PUT", Map.of("root", stored.object().id().toString()), Negotiation.type(http));
        parts.pins().delete(stored.pin(), PINNING);
        return answer;
    }

    @Override
    Answer change(FileRequest request) {
        return forward(request);
    }

    @Override
    Answer delete(FileRequest request) {
        return forward(request);
    }

    /** HEAD is forwarded as GET, so that the answer has the type and length of the document. */
    private Answer forward(FileRequest request) {
        String method = request.http().getMethod();
        return send(request, method.equals("HEAD") ? "GET" : method, request.query(), Negotiation.type(request.http()));
    }

    private Answer send(FileRequest request, String method, Map<String, String> query, String accept) {
        if (request.http().getHeader(DirectoryNode.FORWARDED) != null) {
            throw DIRECTORY_AWAY.because("this node and the node that sent the request both forward "
                    + "requests for files: the node that has the directory must start without APIDRIVE_DIRECTORY_NODE");
        }
        return directory.send(request, method, query, accept);
    }
}
