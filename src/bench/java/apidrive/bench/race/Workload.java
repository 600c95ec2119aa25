package apidrive.bench.race;

import java.util.function.Function;

/**
 * A row of the race's tables.
 *
 * @param name      its part before a comma names the workload that a variant of {@link Scope#NODE} is compared with
 * @param mebibytes the size of a file, if the rate is shown in MiB/s; else 0
 */
record Workload(String name, Scope scope, int mebibytes, Function<Entrant, Load> load) {
    /** Which entrants run a workload. */
    enum Scope {
        ALL,
        /** API Drive and MinIO; other servers only if the command line names them, which keeps a race short. */
        MINIO,
        /** Only API Drive. */
        NODE
    }

    /** Returns the name of the workload that the other servers run in place of this one. */
    String baseline() {
        return scope == Scope.NODE ? name.split(",")[0] : name;
    }
}
