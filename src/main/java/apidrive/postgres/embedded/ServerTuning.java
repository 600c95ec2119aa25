package apidrive.postgres.embedded;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.common.os.MachineMemory;
import apidrive.common.text.LowerCase;
import com.google.common.base.Joiner;
import com.google.common.base.Suppliers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives an embedded PostgreSQL its {@link ServerSizes}, and renews them as the free space changes, so that the
 * write-ahead log shrinks before the disk is full. They are in a file and not on the command line, so
 * {@code ALTER SYSTEM} overrides them. For one thread at a time.
 */
final class ServerTuning {
    /** The file that {@code ALTER SYSTEM} writes. */
    static final String OVERRIDES_FILE = "postgresql.auto.conf";

    private static final Logger LOG = LoggerFactory.getLogger(ServerTuning.class);
    private static final String MAIN_FILE = "postgresql.conf";
    private static final String SIZES_FILE = "sizes.conf";
    private static final String INCLUDE = "include_if_exists = '" + SIZES_FILE + "'";
    private static final String HEADING = "# API Drive rewrites this file. To change a value, use ALTER SYSTEM.\n";
    /** The settings that may differ between a primary and its standbys, and on which no failover depends. */
    private static final Set<String> TUNABLE = Set.of("shared_buffers", "effective_cache_size", "work_mem",
            "maintenance_work_mem", "temp_file_limit", "max_wal_size", "min_wal_size", "checkpoint_timeout",
            "wal_compression", "wal_keep_size", "max_slot_wal_keep_size");
    private static final Pattern SETTING = Pattern.compile("(?m)^[ \\t]*(\\w+)[ \\t=]+(.+)");

    private final Path folder;
    private final Path data;
    private final ServerSetup setup;
    private final ServerProcess process;
    private final Function<ServerSizes, Map<String, String>> rule;
    private final long spareMemory = MachineMemory.spareMib();
    private Supplier<Long> dataBytes = () -> 0L;
    private Map<String, String> written = Map.of();

    /** {@code rule} is the method of {@link ServerSizes} for this kind of server. */
    ServerTuning(ServerPlan plan, ServerProcess process, Function<ServerSizes, Map<String, String>> rule) {
        this.folder = plan.folder();
        this.data = DataFolder.of(folder);
        this.setup = new ServerSetup(plan);
        this.process = process;
        this.rule = rule;
    }

    /** Writes and logs the sizes for a start. If the disk is full, the server starts with those that it had. */
    void prepareStart() throws IOException {
        dataBytes = Suppliers.memoizeWithExpiration(() -> bytesOf(data.resolve("base").toFile()), 1, TimeUnit.MINUTES);
        written = Map.of();
        try {
            written = write(choose());
        } catch (IOException e) {
            LOG.warn("the embedded PostgreSQL keeps its earlier sizes folder={} cause={}", folder, e.getMessage());
            return;
        }
        Map<String, String> inEffect = new TreeMap<>(written);
        inEffect.putAll(overrides());
        LOG.info("starting PostgreSQL folder={} {}", folder, Joiner.on(' ').withKeyValueSeparator('=').join(inEffect));
    }

    /** Gives a running server new sizes if they have changed. Its buffers change only at its next start. */
    void adjust() {
        Map<String, String> sizes = choose();
        if (sizes.equals(written) || !process.isRunning()) {
            return;
        }
        try {
            write(sizes);
            process.reload();
            written = sizes;
        } catch (IOException e) {
            LOG.debug("could not adjust the sizes of PostgreSQL; the next call tries again", e);
        }
    }

    /** Returns the lines for {@link #OVERRIDES_FILE} that keep the operator's tuning, and no other setting. */
    String overrideLines() throws IOException {
        return lines(overrides());
    }

    private Map<String, String> overrides() throws IOException {
        Path file = data.resolve(OVERRIDES_FILE);
        Map<String, String> found = SETTING.matcher(Files.exists(file) ? Files.readString(file) : "").results()
                .collect(Collectors.toMap(line -> LowerCase.of(line.group(1)), line -> line.group(2),
                        (earlier, later) -> later, TreeMap::new));
        found.keySet().retainAll(TUNABLE);
        return found;
    }

    private Map<String, String> choose() {
        return rule.apply(new ServerSizes(spareMemory, roundedMib(folder.toFile().getUsableSpace()),
                roundedMib(dataBytes.get())));
    }

    private Map<String, String> write(Map<String, String> sizes) throws IOException {
        setup.writeIfChanged(SIZES_FILE, HEADING + lines(sizes));
        String main = Files.readString(data.resolve(MAIN_FILE));
        if (!main.contains(INCLUDE)) {
            setup.writeIfChanged(MAIN_FILE, main + "\n" + INCLUDE + "\n");
        }
        return sizes;
    }

    private static String lines(Map<String, String> settings) {
        return settings.entrySet().stream().map(setting -> setting.getKey() + " = " + setting.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** Rounds down to a power of two, so that the sizes seldom change. */
    private static long roundedMib(long bytes) {
        return Long.highestOneBit(bytes / DiskReserve.MIB);
    }

    /** A file that vanishes meanwhile counts as empty. */
    private static long bytesOf(File file) {
        File[] children = file.listFiles();
        return children == null ? file.length() : Arrays.stream(children).mapToLong(ServerTuning::bytesOf).sum();
    }
}
