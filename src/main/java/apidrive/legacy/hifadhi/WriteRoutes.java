package apidrive.legacy.hifadhi;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.cluster.status.Capacity;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.directory.protocols.legacy.HifadhiInstances.Instance;
import apidrive.directory.protocols.legacy.HifadhiSpace;
import apidrive.http.Answer;
import apidrive.http.form.FilePart;
import apidrive.legacy.hifadhi.ShardClient.Message;
import apidrive.object.write.UploadPreconditions;

/** Stores and deletes files. */
record WriteRoutes(LocalFiles files, FileCache cache, Shard shard, Supplier<Capacity> capacity) {
    private static final String MISSING = "Missing Parameters";
    private static final String FULL = "Insufficent Storage";  // as Hifadhi spells it
    private static final String REDIRECTED = "redirected";

    List<Route> routes() {
        return List.of(Route.withKey("POST", "store", this::store), Route.withKey("POST", "delete", this::delete));
    }

    private Answer store(HifadhiRequest request) throws IOException {
        long size = Math.max(0, request.http().getContentLengthLong());
        long left = capacity.get().free() - size;
        if (left < cache.limit() && left < cache.unusedReserve()) {  // the first test usually saves a query
            return redirect(request, size)
                    .orElseThrow(() -> new HifadhiError(409, left < 0 ? FULL : "Will consume the cache "));
        }
        if (!write(request).isNew()) {
            deleteCopies(newFile(request));
        }
        return Answers.ok(newFile(request));
    }

    private WrittenVersion write(HifadhiRequest request) throws IOException {
        FilePart part = request.form().file().orElseThrow(() -> MALFORMED.because(MISSING));
        try {
            return files.write(request, part.bytes(), UploadPreconditions.NONE, Map.of(), () -> target(request));
        } catch (ProblemException e) {
            throw switch (e.problem()) {
                case FILE_EXISTS -> new HifadhiError(409, "Filename Taken");
                case NO_FREE_SLOT, QUOTA_EXCEEDED -> new HifadhiError(409, FULL);
                default -> e;
            };
        }
    }

    /** Sends the client to the healthy instance with the most room, but only once. */
    private Optional<Answer> redirect(HifadhiRequest request, long size) {
        if (request.query(REDIRECTED).isPresent()) {
            return Optional.empty();
        }
        return shard.others().stream()
                .filter(other -> other.isHealthy() && InstanceStatistics.freeBytes(other.figures()) > size)
                .max(Comparator.comparingDouble(other -> InstanceStatistics.freeBytes(other.figures())))
                .map(other -> Answers.withText(Answer.of(307), FULL)
                        .with("Location", ShardClient.url(other.address()) + "/api/v1/store?" + REDIRECTED));
    }

    private Answer delete(HifadhiRequest request) {
        QueryString file = request.fileInForm();
        if (files.owns(file, request)) {
            if (!files.delete(file.path(), request.owner())) {
                throw HifadhiError.notFound(file);
            }
            return shard.isAlone() ? Answers.ok(file) : Answers.json(deleteCopies(file));
        }
        Instance owner = shard.find(file.instance()).filter(_ -> !request.isRelayed())
                .orElseThrow(() -> HifadhiError.unknownInstance(file));
        cache.delete(file);
        Message delete = Message.form("delete", "query_string=" + file.encoded(), ShardClient.MEDIUM);
        return Answers.ok(shard.send(owner, delete)
                .orElseThrow(() -> new HifadhiError(500, "Connection Failed")).require());
    }

    private List<Document> deleteCopies(QueryString file) {
        return shard.broadcast(Message.form("delete_cache", "query_string=" + file.encoded(), ShardClient.SHORT));
    }

    private static HifadhiSpace.Target target(HifadhiRequest request) {
        QueryString file = newFile(request);
        String mode = LowerCase.of(request.form().text("mode").orElse("public"));
        if (!mode.equals("public") && !mode.equals("private")) {
            throw MALFORMED.because("Invalid Mode (Options) -> private | public ");
        }
        return new HifadhiSpace.Target(file.path(), file.label(), mode.equals("public"), request.isTrue("override"));
    }

    private static QueryString newFile(HifadhiRequest request) {
        return new QueryString(request.instance(),
                request.form().text("filename").orElseThrow(() -> MALFORMED.because(MISSING)));
    }
}
