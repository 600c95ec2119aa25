package apidrive.api.cloudstrype.files;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.api.cloudstrype.Call;
import apidrive.api.cloudstrype.Input;
import apidrive.api.cloudstrype.Route;
import apidrive.api.http.Answer;
import apidrive.directory.FilePath;
import apidrive.directory.SpaceSettings;
import apidrive.directory.Spaces;
import apidrive.wire.Chunk;
import apidrive.wire.Document;
import apidrive.wire.DriveRequest;

/** A user's RAID options, and statistics in which the whole network is one cloud. */
record StorageRoutes(FilesProtocol.Parts parts) {
    private static final String OPTIONS = "/api/v1/me/options";
    private static final String LEVEL = "raid_level";
    private static final List<Integer> LEVELS = List.of(0, 1, 3);
    private static final long DEFAULT_LEVEL = 1;
    /** Counts the copies besides the first. */
    private static final String REPLICAS = "raid_replicas";
    private static final List<Integer> REPLICA_COUNTS = IntStream.range(0, DriveRequest.MAX_COPIES).boxed().toList();
    /** Cloudstrype's default. It is reported unless the network's default is lower. */
    private static final int DEFAULT_COPIES = 2;

    List<Route> routes() {
        return List.of(
                Route.of("GET", OPTIONS, this::options),
                Route.of("POST", OPTIONS, this::saveOptions),
                Route.of("GET", "/api/v1/me/clouds", this::ownClouds),
                Route.open("GET", "/api/v1/clouds(?:/.*)?", this::publicClouds));
    }

    private Answer options(Call call) {
        long level = parts.catalog().find(hiddenFolder(call), call.caller())
                .flatMap(folder -> folder.attributes().get(LEVEL, Long.class)).orElse(DEFAULT_LEVEL);
        int copies = parts.spaces().settings(call.account()).copies()
                .orElse(Math.min(DEFAULT_COPIES, parts.chunks().writeConcern(null, null).copies()));
        return call.ok(new Document().with(LEVEL, level).with(REPLICAS, copies - 1));
    }

    private Answer saveOptions(Call call) {
        FilePath folder = hiddenFolder(call);
        Input input = Input.of(call);
        Optional<Integer> level = input.choice(LEVEL, LEVELS);
        Optional<Integer> copies = input.choice(REPLICAS, REPLICA_COUNTS).map(replicas -> replicas + 1);
        if (level.isPresent()) {
            parts.directory().createFolder(folder, call.caller());
            parts.annotations().edit(folder, call.caller(), (tags, attributes) -> attributes.put(LEVEL, level.get()));
        }
        if (copies.isPresent()) {
            SpaceSettings old = parts.spaces().settings(folder.space());
            parts.spaces().configure(folder.space(), new SpaceSettings(old.maxVersions(), copies, old.isCompressed()),
                    call.caller());
        }
        return options(call);
    }

    private Answer ownClouds(Call call) {
        Spaces.Usage usage = parts.spaces().usage(call.account());
        long size = usage.quota().orElseGet(() -> parts.slots().get().total() * Chunk.MAX_BYTES);
        return call.ok(clouds(size, usage.used(), usage.chunks()));
    }

    private Answer publicClouds(Call call) {
        parts.authenticator().requireSignInUnlessPublic(call.request());
        NetworkSlots slots = parts.slots().get();
        return call.ok(clouds(slots.total() * Chunk.MAX_BYTES, slots.used() * Chunk.MAX_BYTES, slots.used()));
    }

    private static List<Document> clouds(long size, long used, long chunks) {
        return List.of(new Document().with("name", EntryDocuments.PROVIDER).with("size", size).with("used", used)
                .with("chunks", chunks));
    }

    private static FilePath hiddenFolder(Call call) {
        return FilePath.parse(call.account(), Locator.HIDDEN_FOLDER);
    }
}
