package apidrive.api.files;

import static apidrive.problem.Problem.MALFORMED;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

import apidrive.access.Bearers;
import apidrive.access.ClientAddresses;
import apidrive.access.Secret;
import apidrive.directory.Caller;
import apidrive.directory.Directory;
import apidrive.directory.FilePath;
import apidrive.directory.Listing;
import apidrive.directory.Trash;
import apidrive.directory.Written;
import apidrive.door.api.Admission;
import apidrive.door.api.Answer;
import apidrive.door.api.Conditions;
import apidrive.door.api.Senders;
import apidrive.door.api.Traffic;
import apidrive.door.object.Handout;
import apidrive.door.object.NameFields;
import apidrive.door.object.StoreRequest;
import apidrive.drive.Files;
import apidrive.manifest.Label;
import apidrive.object.Condition;
import apidrive.repair.NetworkChunks;
import apidrive.repair.Wish;
import apidrive.wire.Chunk;
import apidrive.wire.ChunkId;
import apidrive.wire.Document;
import apidrive.wire.DriveRequest;
import jakarta.servlet.http.HttpServletRequest;

/** Serves files and folders from a directory that this node reads and changes itself. */
public final class FilesServlet extends FileRoutes {
    private static final long serialVersionUID = 1L;
    /** Stands for the entity tag that folders lack, so that {@code If-None-Match: *} fails if the folder exists. */
    private static final String FOLDER_TAG = "\"folder\"";

    /** The objects that the servlet calls. */
    public record Parts(Files files, Directory directory, Listing listing, Trash trash, Handout handout,
            NetworkChunks chunks, Bearers bearers, ClientAddresses addresses) {
    }

    private final transient Parts parts;

    public FilesServlet(Parts parts, Traffic traffic, Admission admission) {
        super(parts.handout(), traffic, admission);
        this.parts = parts;
    }

    @Override
    Answer get(FileRequest request) {
        FilePath path = request.path();
        Caller caller = caller(request, request.secret());
        if (request.has("trash")) {
            List<Trash.Item> items =
                    parts.trash().items(path.space(), caller, request.number("after"), request.limit());
            return request.answer(new Document().with("Entries", items.stream().map(FileDocuments::item).toList())
                    .with("Next", items.size() < request.limit() ? null
                            : Long.toString(items.get(items.size() - 1).number())));
        }
        if (path.isFolder()) {
            Listing.Page page = parts.listing().page(path, caller, new Listing.Question(request.text("prefix"),
                    request.text("after"), request.limit(), request.isSet("recursive")));
            return request.answer(new Document()
                    .with("Entries", page.entries().stream().map(FileDocuments::entry).toList())
                    .with("Next", page.next().orElse(null)));
        }
        if (request.has("versions")) {
            return request.answer(new Document().with("Entries", parts.listing().versions(path, caller).stream()
                    .map(version -> FileDocuments.file(path.name(), version)).toList()));
        }
        if (request.isSet("info")) {
            return request.answer(FileDocuments.info(path, parts.listing().open(path, caller, request.version())));
        }
        Files.Open open = parts.files().open(path, caller, request.version());
        return bytes(request, open.version(), open.object());
    }

    /** Writes a file, or creates a folder. A client that sends no secret gets a new one, to change the file later. */
    @Override
    Answer put(FileRequest request) throws IOException {
        FilePath path = request.path();
        String secret = request.secret().orElseGet(Secret::random);
        Caller caller = caller(request, Optional.of(secret));
        if (path.isFolder()) {
            boolean isNew = parts.directory().createFolder(path, caller);
            if (!isNew) {
                Conditions.require(request.http(), Optional.of(FOLDER_TAG), Optional.empty());
            }
            return request.answer(isNew ? 201 : 200,
                    new Document().with("Path", path.toString()).with("Secret", isNew ? secret : null));
        }
        if (request.isSet("check")) {
            parts.directory().requirePut(path, caller, request.condition());
            return Answer.of(204);
        }
        Written written = request.has("root") ? link(request, caller) : upload(request, caller);
        return request.answer(written.isNew() ? 201 : 200, FileDocuments.file(path.name(), written.version())
                .with("Path", path.toString()).with("Secret", written.isNew() ? secret : null))
                .with("ETag", FileDocuments.tag(written.version())).with("Location", FileUrl.of(request.http(), path));
    }

    private Written upload(FileRequest request, Caller caller) throws IOException {
        HttpServletRequest http = request.http();
        StoreRequest sent = StoreRequest.of(http, null);
        if (sent.length() < 0 || sent.length() > Chunk.MAX_BYTES) {
            parts.directory().requirePut(request.path(), caller, request.condition());
        }
        return parts.files().put(object -> request.path(), caller, request.condition(), new Files.Upload(http.getInputStream(),
                new Label(sent.label().mediaType(), Optional.of(request.path().name())), NameFields.read(http),
                Condition.ofSha256(sent.condition().expected()), wish(request, parts.chunks()), () -> admit(http)));
    }

    /** Writes a file whose bytes are an object in the network already, for example from a resumable upload. */
    private Written link(FileRequest request, Caller caller) {
        ChunkId root = ChunkId.parse(request.text("root"))
                .orElseThrow(() -> MALFORMED.because("root is not a GUID"));
        admit(request.http());
        return parts.files().link(request.path(), caller, request.condition(), root,
                Label.of(request.http().getHeader("Content-Type"), null), NameFields.read(request.http()));
    }

    @Override
    Answer change(FileRequest request) {
        FilePath path = request.path();
        Caller caller = caller(request, request.secret());
        boolean isOverwrite = request.isSet("overwrite");
        if (request.has("move")) {
            return moved(request, parts.directory()
                    .move(path, request.path("move"), caller, request.condition(), isOverwrite), new Document());
        }
        if (request.has("copy")) {
            String secret = request.secret().orElseGet(Secret::random);
            return moved(request, parts.directory().copy(path, request.version(), request.path("copy"),
                    caller(request, Optional.of(secret)), request.condition(), isOverwrite),
                    new Document().with("Secret", secret));
        }
        if (request.has("trash")) {
            parts.trash().add(path, caller, request.condition());
            return Answer.of(204);
        }
        if (request.has("restore")) {
            return moved(request, parts.trash().restore(path.space(), request.number("restore"), caller),
                    new Document());
        }
        throw MALFORMED.because("the query needs one of the parameters move, copy, trash and restore");
    }

    @Override
    Answer delete(FileRequest request) {
        Caller caller = caller(request, request.secret());
        if (request.has("trash")) {
            parts.trash().delete(request.path().space(), request.number("trash"), caller);
        } else {
            parts.directory().delete(request.path(), caller, request.condition(), request.isSet("recursive"));
        }
        return Answer.of(204);
    }

    /** The write concern that the client asks for with the parameters {@code copies} and {@code ack}. */
    static Wish wish(FileRequest request, NetworkChunks chunks) {
        return chunks.wish(request.has("copies") ? DriveRequest.copies(request.text("copies")) : null,
                request.has("ack") ? DriveRequest.ack(request.text("ack")) : null);
    }

    private static Answer moved(FileRequest request, FilePath path, Document document) {
        return request.answer(document.with("Path", path.toString()))
                .with("Location", FileUrl.of(request.http(), path));
    }

    /** Returns the caller. An administrator's token gives all rights; other tokens give no rights to files. */
    private Caller caller(FileRequest request, Optional<String> secret) {
        String client = Senders.client(parts.addresses(), request.http());
        Optional<String> administrator = Optional.ofNullable(request.http().getHeader("Authorization"))
                .filter(text -> text.startsWith("Bearer ")).map(text -> text.substring("Bearer ".length()).strip())
                .flatMap(text -> parts.bearers().administrator(text, client)).map(token -> token.name());
        return new Caller(administrator.orElse(Caller.EVERYBODY), client, administrator.isPresent(),
                secret.map(text -> HexFormat.of().formatHex(Secret.sha256(text))));
    }
}
