package apidrive.bench;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import apidrive.bench.server.FileKind;
import picocli.CommandLine.Option;

/** The command-line options of a benchmark run. */
public final class Plan {
    @Option(names = "--seconds", defaultValue = "5",
            description = "Length of one measurement. Default: ${DEFAULT-VALUE}")
    private int seconds;
    @Option(names = "--rounds", defaultValue = "5", description = "Turns of each contender. Default: ${DEFAULT-VALUE}")
    private int rounds;
    @Option(names = "--warm-up", defaultValue = "15", paramLabel = "seconds",
            description = "Length of a warm-up turn; it is repeated up to eight times while the JIT compiler is busy. "
                    + "Default: ${DEFAULT-VALUE}")
    private int warmUp;
    @Option(names = "--clients", defaultValue = "16", description = "Clients at once. Default: ${DEFAULT-VALUE}")
    private int clients;
    @Option(names = "--chunks", defaultValue = "8192",
            description = "Chunks to retrieve from. Default: ${DEFAULT-VALUE}")
    private int chunks;
    @Option(names = "--file-mib", defaultValue = "4096",
            description = "Size of the file to put and get, 0 for none. Default: ${DEFAULT-VALUE}")
    private int fileMebibytes;
    @Option(names = "--object-mib", defaultValue = "1024",
            description = "Size of the object to put and get in one stream, 0 for none. Default: ${DEFAULT-VALUE}")
    private int objectMebibytes;
    @Option(names = "--small-objects", defaultValue = "20000", paramLabel = "objects",
            description = "Objects of 1 KiB to create and list, 0 for none. Default: ${DEFAULT-VALUE}")
    private int smallObjects;
    @Option(names = "--loads", split = ",", defaultValue = "0.5,0.8", paramLabel = "fraction",
            description = "Arrival rates for latencies, as fractions of the contender's peak in the same round. "
                    + "Default: ${DEFAULT-VALUE}")
    private List<Double> loads;
    @Option(names = "--arrivals", split = ",", paramLabel = "per-second",
            description = "Absolute arrival rates for latencies, for every contender, instead of --loads")
    private List<Double> arrivals = List.of();
    @Option(names = "--idle-connections", defaultValue = "10000",
            description = "Connections held without a request. Default: ${DEFAULT-VALUE}")
    private int idleConnections;
    @Option(names = "--expiry-chunks", defaultValue = "100000",
            description = "Chunks that expire at once; 100000 need 15 GiB of disk. Default: ${DEFAULT-VALUE}")
    private int expiryChunks;
    @Option(names = "--many", defaultValue = "1000000", paramLabel = "chunks",
            description = "Small chunks in the large node; the small node gets a tenth. Default: ${DEFAULT-VALUE}")
    private int many;
    @Option(names = "--chunk-rows", defaultValue = "20000000", paramLabel = "chunks",
            description = "Chunks without bytes in the server that a new one joins; each needs 400 bytes of disk. "
                    + "Default: ${DEFAULT-VALUE}")
    private int chunkRows;
    @Option(names = "--dump-files", defaultValue = "300000", paramLabel = "files",
            description = "Files in the directory that is dumped and restored. Default: ${DEFAULT-VALUE}")
    private int dumpFiles;
    @Option(names = "--network-chunks", defaultValue = "4096", paramLabel = "chunks",
            description = "Chunks in the network of five nodes, three copies of each. Default: ${DEFAULT-VALUE}")
    private int networkChunks;
    @Option(names = "--network-file-mib", defaultValue = "1024",
            description = "Size of the file to download from the network, 0 for none. Default: ${DEFAULT-VALUE}")
    private int networkFileMebibytes;
    @Option(names = "--office-seconds", defaultValue = "15", paramLabel = "seconds",
            description = "Length of each phase of the office. Default: ${DEFAULT-VALUE}")
    private int officeSeconds;
    @Option(names = "--war", defaultValue = "target/apidrive.war", paramLabel = "FILE",
            description = "The WAR to measure. Default: ${DEFAULT-VALUE}")
    private Path war;
    @Option(names = "--foreign", paramLabel = "URL",
            description = "Another server to measure, on loopback; it is left running and keeps the test data")
    private URI foreign;
    @Option(names = "--foreign-kind", defaultValue = "plain", paramLabel = "KIND",
            description = "plain: PUT and GET URL/{name}; sos: POST and GET URL/blob/{SHA-1}. Default: "
                    + "${DEFAULT-VALUE}")
    private FileKind foreignKind;
    @Option(names = "--foreign-pid", defaultValue = "0", paramLabel = "PID",
            description = "The main process of that server, for measuring its CPU time")
    private long foreignPid;
    @Option(names = "--node", paramLabel = "OPTION",
            description = "An option for every node, such as --node=--pool=24")
    private List<String> nodeOptions = List.of();
    @Option(names = "--only", defaultValue = "", paramLabel = "REGEX",
            description = "Runs only the benchmarks whose name matches (see --list), and their baselines")
    private Pattern only;
    @Option(names = "--profile", paramLabel = "FOLDER",
            description = "After measuring rates, runs each contender once more with async-profiler and "
                    + "pg_stat_statements, and writes flame graphs and statements into this folder")
    private Path profile;
    @Option(names = "--list", description = "Prints the names of all available benchmarks and exits")
    private boolean list;

    public Duration turn() {
        return Duration.ofSeconds(seconds);
    }

    public int rounds() {
        return rounds;
    }

    public Duration warmUp() {
        return Duration.ofSeconds(warmUp);
    }

    public int clients() {
        return clients;
    }

    public int chunks() {
        return chunks;
    }

    int fileMebibytes() {
        return fileMebibytes;
    }

    int smallObjects() {
        return smallObjects;
    }

    public int objectMebibytes() {
        return objectMebibytes;
    }

    List<Double> loads() {
        return loads;
    }

    List<Double> arrivals() {
        return arrivals;
    }

    int idleConnections() {
        return idleConnections;
    }

    int expiryChunks() {
        return expiryChunks;
    }

    public int many() {
        return many;
    }

    public int chunkRows() {
        return chunkRows;
    }

    int dumpFiles() {
        return dumpFiles;
    }

    public int networkChunks() {
        return networkChunks;
    }

    public int networkFileMebibytes() {
        return networkFileMebibytes;
    }

    public Duration officePhase() {
        return Duration.ofSeconds(officeSeconds);
    }

    Path war() {
        return war;
    }

    /** Returns the URL of {@code --foreign}, or null. */
    URI foreign() {
        return foreign;
    }

    FileKind foreignKind() {
        return foreignKind;
    }

    long foreignPid() {
        return foreignPid;
    }

    public List<String> nodeOptions() {
        return nodeOptions;
    }

    public boolean wants(String name) {
        return only.matcher(name).find();
    }

    /** Returns the folder for profiles; null if profiling is off. */
    public Path profile() {
        return profile;
    }

    boolean isList() {
        return list;
    }
}
