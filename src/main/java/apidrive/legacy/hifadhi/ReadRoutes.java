package apidrive.legacy.hifadhi;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.tree.Label;
import apidrive.common.wire.Disposition;
import apidrive.directory.base.right.Caller;
import apidrive.directory.protocols.legacy.HifadhiInstances.Instance;
import apidrive.drive.OpenFile;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.http.download.ContentHeaders;
import apidrive.http.download.ObjectResponder;

/** Sends files to clients and to other instances. */
final class ReadRoutes {
    private static final String DISPOSITION = "Content-Disposition";
    /** Rights expire, and depend on the client's address and origin, so caches must always revalidate. */
    private static final String CACHE_CONTROL = "private, no-cache";

    private final LocalFiles local;
    private final RemoteFiles remote;
    private final Shard shard;
    private final ObjectResponder responder;
    private final HotFiles hotFiles;

    ReadRoutes(LocalFiles local, RemoteFiles remote, Shard shard, ObjectResponder responder) {
        this.local = local;
        this.remote = remote;
        this.shard = shard;
        this.responder = responder;
        this.hotFiles = new HotFiles(shard);
    }

    List<Route> routes() {
        return List.of(new Route("GET", "download/", Route.Guard.FILE, request -> read(request, true)),
                new Route("GET", "stream/", Route.Guard.FILE, request -> read(request, false)),
                new Route("GET", "shard_download/", Route.Guard.KEY, this::sendToInstance));
    }

    private Answer read(HifadhiRequest request, boolean isDownload) {
        QueryString file = request.fileInPath();
        try {
            Answer answer =
                    local.owns(file, request) ? readLocal(file, request, isDownload) : readRemote(file, request);
            return answer.with("Cache-Control", CACHE_CONTROL);
        } catch (HifadhiError e) {
            // a node without public access does not reveal which files exist
            throw request.mayReadPublic() ? e : HifadhiError.denied(file);
        }
    }

    private Answer readLocal(QueryString file, HifadhiRequest request, boolean isDownload) {
        OpenFile open = local.open(file, request.reader(), request.http());
        hotFiles.countRead(file);
        return isDownload ? attachment(open, file, request) : asStream(file,
                responder.of(open.object(), file.label(), open.version().storedAt(), Map.of(), request.http()));
    }

    private Answer readRemote(QueryString file, HifadhiRequest request) {
        RequestScope.admission(request.http()).beginTransfer();  // the other instance may be slow
        Instance owner = shard.find(file.instance())
                .orElseThrow(() -> new HifadhiError(shard.isAlone() ? 500 : 404, "Instance Not In Shard"));
        return asStream(file, remote.read(owner, file, request));
    }

    /** As in Hifadhi, an unknown instance in the query string means this one. */
    private Answer sendToInstance(HifadhiRequest request) {
        QueryString named = request.fileInPath();
        boolean isKnown = local.owns(named, request) || shard.findKnown(named.instance()).isPresent();
        QueryString file = isKnown ? named : new QueryString(request.instance(), named.name());
        if (request.query("check").isPresent()) {
            local.require(file);
            return Answers.ok("File " + named.name() + " exists on instance " + named.instance());
        }
        // An original instance passes a client's signature on unescaped, so the client can add "&internal" to it.
        boolean isInternal = request.query("internal").isPresent() && request.header(ShardClient.CLIENT).isEmpty();
        Caller caller = isInternal ? request.owner() : request.remoteReader();
        OpenFile open = local.open(file, caller, request.http());
        return attachment(open, file, request).with("Cache-Control", CACHE_CONTROL)
                .with("Last-Updated", Answers.stamp(open.version().storedAt()));
    }

    private Answer attachment(OpenFile open, QueryString file, HifadhiRequest request) {
        String disposition = file.name().matches("[\\w.+-]+") ? "attachment; filename=" + file.name()
                : Disposition.of(true, Optional.of(file.name()));
        return responder.of(open.object(), Label.NONE, open.version().storedAt(), Map.of(DISPOSITION, disposition),
                request.http());
    }

    /** Removes Content-Disposition from a stream, unless a browser could run scripts in it. */
    private static Answer asStream(QueryString file, Answer answer) {
        String type = file.label().plainType();
        return ContentHeaders.isSafeInline(type) || type.equals(Label.OCTETS) ? answer.without(DISPOSITION) : answer;
    }
}
