package apidrive.bench.race;

import java.util.function.Function;

/**
 * A row of the race's tables.
 *
 * @param name      its part before a comma names the workload that a variant of {@link Scope#NODE} is compared with
 * @param mebibytes the size of a file, if the rate is shown in MiB/s; else 0
 */
record Workload(String name, Scope scope, int mebibytes, Function<Entrant, Load> load) {
    /** How the clients of a workload reach their files. Servers other than API Drive offer only {@link #S3}. */
    enum Access {
        /** All clients share a bucket. */
        S3,
        /** All clients share a bucket in a space with a quota. */
        QUOTA,
        /** Each client has its own account and bucket. */
        ACCOUNTS,
        /** All clients share a folder, and sign in with an app password. */
        WEBDAV
    }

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
