package apidrive.bench.race;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import picocli.CommandLine.Option;

/** The command-line options of a race. */
final class RaceOptions {
    /** The entrants that the command line can name. */
    enum Kind {
        APIDRIVE, DISTANT, MINIO, GARAGE, GARAGE_FSYNC, SEAWEEDFS
    }

    @Option(names = "--war", defaultValue = "target/apidrive.war", paramLabel = "FILE",
            description = "The WAR to measure. Repeat it to compare builds. Default: ${DEFAULT-VALUE}")
    List<Path> wars;
    @Option(names = "--servers", split = ",", paramLabel = "NAME",
            description = "Any of apidrive, distant (a node whose PostgreSQL is 1 ms away), minio, garage, "
                    + "garage_fsync, seaweedfs. Default: all")
    Set<Kind> servers = Set.of();
    @Option(names = "--only", defaultValue = "", paramLabel = "REGEX",
            description = "Runs only the workloads whose name matches, and those that they are compared with")
    Pattern only;
    @Option(names = "--list", description = "Prints the names of the workloads and exits")
    boolean list;
    @Option(names = "--nodes", defaultValue = "1",
            description = "With 3, races networks that keep three copies: API Drive and Garage. Default: 1")
    int nodes;
    @Option(names = "--files", split = ",", paramLabel = "NUMBER",
            description = "Races only single nodes of API Drive, which start with these numbers of files, such as "
                    + "10000000,100000. At least 2500. Ten million need 35 GB of disk")
    List<Integer> files = List.of();
    /** Null unless the race is about an object store. */
    @Option(names = "--object-store", paramLabel = "NAME",
            description = "Races only that server (minio, garage, garage_fsync or seaweedfs), and a node that keeps "
                    + "its large files there")
    Kind objectStore;

    @Option(names = "--seconds", defaultValue = "1", description = "Length of a turn. Default: ${DEFAULT-VALUE}")
    double seconds;
    @Option(names = "--rounds", defaultValue = "3",
            description = "Turns of each server in each workload. Default: ${DEFAULT-VALUE}")
    int rounds;
    @Option(names = "--warm-up", defaultValue = "60", paramLabel = "seconds",
            description = "Unrecorded load on API Drive, for its JIT compiler. Default: ${DEFAULT-VALUE}")
    int warmUp;
    @Option(names = "--tree", defaultValue = "src/main", paramLabel = "FOLDER",
            description = "The folder that rclone copies. Default: ${DEFAULT-VALUE}")
    Path tree;
    @Option(names = "--node", paramLabel = "OPTION", description = "An option of serve, such as --node=--pool=8")
    List<String> nodeOptions = List.of();
    @Option(names = "--java", paramLabel = "OPTION", description = "An option of its JVM, such as --java=-Xmx256m")
    List<String> javaOptions = List.of();
    /** Null if profiling is off. */
    @Option(names = "--profile", paramLabel = "FOLDER",
            description = "Loads pg_stat_statements, gives API Drive one more turn of each workload under "
                    + "async-profiler, and writes flame graphs and statements into this folder")
    Path profile;

    Duration turn() {
        return Duration.ofMillis(Math.round(seconds * 1e3));
    }

    boolean wants(Kind kind) {
        return servers.isEmpty() || servers.contains(kind);
    }

    boolean wants(String workload) {
        return only.matcher(workload).find();
    }
}
