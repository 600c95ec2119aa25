package apidrive.legacy.hifadhi;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.cluster.status.Capacity;
import apidrive.common.config.HifadhiConfig;
import apidrive.common.wire.Document;
import apidrive.directory.protocols.legacy.HifadhiSpace;

/** The statistics that instances exchange. Hifadhi says "memory" for disk space, and counts it in GiB here. */
final class InstanceStatistics {
    static final String NAME = "instance_name";

    private static final double GIB = 1L << 30;
    private static final String TOTAL = "total_memory";
    private static final String USED = "used_memory";
    private static final List<String> MEMBERS = List.of(TOTAL, USED, "stored_files_size", "cached_files_size", NAME,
            "stored_files_count", "cached_files_count", "uptime");

    private final HifadhiSpace space;
    private final Supplier<Capacity> capacity;
    private final long startedAt = System.nanoTime();

    InstanceStatistics(HifadhiSpace space, Supplier<Capacity> capacity) {
        this.space = space;
        this.capacity = capacity;
    }

    /** Parses the statistics that another instance sent; empty if a value is missing or invalid. */
    static Optional<Document> parse(Document sent) {
        Document statistics = new Document();
        for (String member : MEMBERS) {
            Optional<?> value = member.equals(NAME) ? sent.text(NAME).filter(HifadhiConfig::isInstanceName)
                    : sent.get(member, Number.class).filter(number -> Double.isFinite(number.doubleValue()));
            if (value.isEmpty()) {
                return Optional.empty();
            }
            statistics.with(member, value.get());
        }
        return Optional.of(statistics);
    }

    static double freeBytes(Document statistics) {
        return GIB * (statistics.get(TOTAL, Number.class).orElseThrow().doubleValue()
                - statistics.get(USED, Number.class).orElseThrow().doubleValue());
    }

    /** Returns the statistics of an instance in this directory. */
    Document of(String instance) {
        Capacity room = capacity.get();
        HifadhiSpace.Total stored = space.total(QueryString.folder(instance));
        HifadhiSpace.Total cached = space.total(FileCache.FOLDER);
        return new Document().with(TOTAL, room.total() / GIB).with(USED, (room.total() - room.free()) / GIB)
                .with("stored_files_size", stored.bytes()).with("cached_files_size", cached.bytes())
                .with(NAME, instance).with("stored_files_count", stored.files())
                .with("cached_files_count", cached.files()).with("uptime", uptime());
    }

    /** The seconds since this node started. */
    double uptime() {
        return (System.nanoTime() - startedAt) / 1e9;
    }
}
