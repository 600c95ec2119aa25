package apidrive.legacy.hifadhi;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.directory.protocols.legacy.HifadhiInstances.Instance;
import apidrive.drive.OpenFile;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.download.ObjectResponder;
import apidrive.legacy.hifadhi.ShardClient.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the files of other instances through the cache. The owner authorizes each request. While it is unreachable,
 * only public copies are served, because only the owner can check signatures and grants. Thread-safe.
 */
record RemoteFiles(ShardClient client, FileCache cache, ObjectResponder responder) {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteFiles.class);

    /** What an instance sends to the owner to get a private file. */
    private record Entitlement(String query, Map<String, String> headers) {
        static final Entitlement NONE = new Entitlement("signature=None", Map.of());
        static final Entitlement INTERNAL = new Entitlement("internal=true", Map.of());

        /** Omits the address for scripts of other sites, which must not use the grants of their visitors. */
        static Entitlement of(HifadhiRequest request) {
            return new Entitlement("signature=" + request.signature().orElse("None"),
                    AuthHeaders.isCrossOrigin(request.http()) ? Map.of()
                            : Map.of(ShardClient.CLIENT, request.clientIp()));
        }
    }

    /** Answers a client's GET or HEAD. A file that cannot be cached is passed on from its owner. */
    Answer read(Instance owner, QueryString file, HifadhiRequest request) {
        Optional<OpenFile> copy;
        try {
            try (OwnerDownload download = downloadForClient(owner, file, request)) {
                copy = freshCopy(file, download, request);
            }
            if (copy.isEmpty()) {
                return passOn(owner, file, request);
            }
        } catch (IOException _) {
            copy = cache.open(file)
                    .filter(open -> FileCache.isPublic(open.version().metadata()) && request.mayReadPublic());
        }
        OpenFile open = copy.orElseThrow(() -> HifadhiError.unreachable(file));
        cache.countRead(file);
        return responder.of(open.object(), file.label(), open.version().storedAt(), Map.of(), request.http());
    }

    /** Copies a public or private file, unless the cache has it already. */
    OpenFile copy(Instance owner, QueryString file, HifadhiRequest request) {
        try (OwnerDownload download = download(owner, file, Entitlement.INTERNAL)) {
            return freshCopy(file, download, request).orElseThrow(() ->
                    new HifadhiError(409, "The cache has no room for the file, or is copying it now"));
        } catch (IOException _) {
            throw HifadhiError.unreachable(file);
        }
    }

    private Optional<OpenFile> freshCopy(QueryString file, OwnerDownload download, HifadhiRequest request)
            throws IOException {
        try {
            Optional<OpenFile> cached = cache.open(file).filter(copy -> FileCache.isFresh(copy, download));
            return cached.isPresent() ? cached : cache.store(file, download, request);
        } catch (ProblemException e) {
            if (e.problem() == DIGEST_MISMATCH) {
                throw new IOException("the owner sent damaged bytes", e);
            }
            LOG.debug("file of another instance not cached cause={}", e.problem());
            return Optional.empty();
        }
    }

    private Answer passOn(Instance owner, QueryString file, HifadhiRequest request) throws IOException {
        OwnerDownload download = downloadForClient(owner, file, request);
        RequestScope.onEnd(download::close);
        return download.passOn(request.http(), file.label());
    }

    private OwnerDownload downloadForClient(Instance owner, QueryString file, HifadhiRequest request)
            throws IOException {
        boolean mayReadPublic = request.mayReadPublic();
        OwnerDownload download = download(owner, file, Entitlement.of(request));
        if (download.isPublic() && !mayReadPublic) {
            download.close();
            throw HifadhiError.denied(file);
        }
        return download;
    }

    /** Asks without the entitlement first: the protocol has no other way to learn whether a file is public. */
    private OwnerDownload download(Instance owner, QueryString file, Entitlement entitlement) throws IOException {
        ShardClient.OpenReply reply = ask(owner, file, Entitlement.NONE);
        boolean isPrivate = reply.response().getCode() == 401;
        if (isPrivate) {
            reply.close();
            if (cache.open(file).filter(copy -> FileCache.isPublic(copy.version().metadata())).isPresent()) {
                cache.delete(file);
            }
            reply = ask(owner, file, entitlement);
        }
        OwnerDownload download = new OwnerDownload(reply, !isPrivate);
        if (reply.response().getCode() == 200 && download.size() >= 0) {
            return download;
        }
        ShardClient.Reply error = reply.readAndClose();
        if (error.status() < 400 || error.status() >= 500) {
            throw new IOException("the owner sent no file of a known size; status " + error.status());
        }
        if (error.status() == 404) {
            cache.delete(file);
        }
        throw error.refusal();
    }

    private ShardClient.OpenReply ask(Instance owner, QueryString file, Entitlement entitlement) throws IOException {
        return client.open(owner.address(), new Message("GET", "shard_download/" + file.encoded() + "?"
                + entitlement.query(), entitlement.headers(), Optional.empty(), ShardClient.MEDIUM));
    }
}
