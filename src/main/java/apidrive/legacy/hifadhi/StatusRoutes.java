package apidrive.legacy.hifadhi;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.cluster.status.Capacity;
import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.protocols.legacy.HifadhiSpace;
import apidrive.http.Answer;

/** Describes the instance: its health, its files and its latest requests. */
record StatusRoutes(HifadhiSpace space, Registration registration, InstanceStatistics statistics,
        Supplier<Capacity> capacity, RequestLog log) {
    private static final int MAX_FILES = 10_000;
    private static final String LANDING_PAGE = """
            <!DOCTYPE html>
            <html lang="en">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>%1$s – Hifadhi on API Drive</title>
            <h1>%1$s</h1>
            <p>This Hifadhi instance runs on API Drive at %2$s. Your address is %3$s.</p>
            </html>
            """;

    static Answer landingPage(HifadhiRequest request) {
        return Answers.ok(LANDING_PAGE.formatted(Answers.escape(request.instance()), Answers.escape(request.address()),
                request.clientIp()));
    }

    List<Route> routes() {
        return List.of(new Route("GET", "health", Route.Guard.PUBLIC, this::health),
                Route.withKey("GET", "information", this::information),
                Route.withKey("GET", "logs", request -> Answers.ok(log.last(count(request, RequestLog.MAX_LINES)))),
                Route.withKey("DELETE", "logs", _ -> {
                    log.clear();
                    return Answers.ok("Flushed log file");
                }));
    }

    private Answer health(HifadhiRequest request) {
        return Answers.json(new Document().with("status", "healthy").with("uptime", statistics.uptime())
                .with("instance", request.instance())
                .with("known_instances", registration.knownInstances().orElse(null)));
    }

    private Answer information(HifadhiRequest request) {
        FilePath folder = QueryString.folder(request.instance());
        int count = count(request, MAX_FILES);
        Stream<Document> cached = space.list(FileCache.FOLDER, "").limit(count)
                .map(copy -> describe("file_query_name", copy, FileCache.isPublic(copy.metadata())));
        Stream<Document> stored = space.list(folder, request.query("after").orElse("")).limit(count)
                .map(file -> describe("filename", file, file.isPublic())
                        .with("queryString", request.instance() + "@" + file.name()));
        Capacity room = capacity.get();
        return Answers.stream(request.http(), new Document().with("name", request.instance())
                .with("gossip_instance", registration.gossip().orElse(null))
                .with("shard_status", registration.status()
                        .map(status -> List.<Object>of(status.isRegistered(), status.detail())).orElse(List.of()))
                .with("uptime", statistics.uptime()).with("total_memory", room.total())
                .with("free_memory", room.free())
                .with("cached_memory", bytesOrNull(FileCache.FOLDER)).with("stored", bytesOrNull(folder))
                .with("cached_files", cached).with("stored_files", stored));
    }

    private Long bytesOrNull(FilePath folder) {
        HifadhiSpace.Total total = space.total(folder);
        return total.files() == 0 ? null : total.bytes();
    }

    private static Document describe(String nameMember, HifadhiSpace.FileInfo file, boolean isPublic) {
        return new Document().with(nameMember, file.name()).with("stored", Answers.stamp(file.storedAt()))
                .with("public", isPublic).with("size", file.size());
    }

    private static int count(HifadhiRequest request, int max) {
        return request.query("count").map(text -> (int) Math.min(max, HifadhiRequest.number("count", text)))
                .orElse(max);
    }
}
