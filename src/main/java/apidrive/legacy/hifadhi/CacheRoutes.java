package apidrive.legacy.hifadhi;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

import apidrive.directory.protocols.legacy.HifadhiInstances.Instance;
import apidrive.drive.OpenFile;
import apidrive.http.Answer;
import apidrive.legacy.hifadhi.ShardClient.Message;
import apidrive.object.read.RangeReader;

/** Fills and empties the caches of this instance and of the shard. */
record CacheRoutes(LocalFiles local, RemoteFiles remote, FileCache cache, Shard shard) {
    /** Leaves the priority of an existing copy as it is. */
    static final long SAME_PRIORITY = 0;

    private static final String IN_MEMORY = "in_memory";

    /** The message that asks an instance to cache a file. */
    static Message cacheMessage(QueryString file, long priority, boolean isInMemory) {
        return Message.form("cache", "priority=" + priority + "&query_string=" + file.encoded()
                + "&" + IN_MEMORY + "=" + isInMemory, ShardClient.LONG);
    }

    List<Route> routes() {
        return List.of(Route.withKey("POST", "cache", this::cacheHere),
                Route.withKey("POST", "shard_cache", this::cacheOnOthers),
                Route.withKey("POST", "delete_cache", this::deleteCopy));
    }

    private Answer cacheHere(HifadhiRequest request) throws IOException {
        long priority = priority(request);
        QueryString file = request.fileInForm();
        if (local.owns(file, request)) {
            if (request.isTrue(IN_MEMORY)) {
                loadIntoMemory(local.open(file, request.owner(), request.http()));
            }
            return Answers.ok("Owns the file");
        }
        Instance owner = shard.find(file.instance()).orElseThrow(() ->
                shard.isMember() ? HifadhiError.unknownInstance(file)
                : new HifadhiError(500, "Shard Retrival Failure"));
        OpenFile copy = remote.copy(owner, file, request);
        if (priority != SAME_PRIORITY) {
            cache.setPriority(file, priority);
        }
        if (request.isTrue(IN_MEMORY)) {
            loadIntoMemory(copy);
        }
        return Answers.ok("Cached file " + file + " on instance " + request.instance());
    }

    private Answer cacheOnOthers(HifadhiRequest request) {
        long priority = priority(request);
        QueryString file = request.fileInForm();
        if (local.owns(file, request)) {
            local.require(file);
        } else {
            Instance owner = shard.find(file.instance()).orElseThrow(() -> HifadhiError.unknownInstance(file));
            shard.send(owner, Message.of("GET", "shard_download/" + file.encoded() + "?check=true", ShardClient.SHORT))
                    .orElseThrow(() -> new HifadhiError(500, "Network error finding instance")).require();
        }
        return Answers.json(shard.broadcast(cacheMessage(file, priority, request.isTrue(IN_MEMORY))));
    }

    private Answer deleteCopy(HifadhiRequest request) {
        QueryString file = request.fileInForm();
        cache.delete(file);
        return Answers.ok(file);
    }

    /** Reads a file once, which puts its chunks into the node's cache of chunks. */
    private static void loadIntoMemory(OpenFile file) throws IOException {
        try (RangeReader all = file.object().openRange(0, file.version().object().size())) {
            all.writeTo(OutputStream.nullOutputStream());
        }
    }

    private static long priority(HifadhiRequest request) {
        return HifadhiRequest.number("priority", request.field("priority"));
    }
}
