package apidrive.bench.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;

import apidrive.bench.client.Parallel;
import apidrive.bench.race.RaceOptions.Kind;
import apidrive.bench.server.Programs;
import apidrive.common.os.DiskFiles;

/** The entrants of a race, and the temporary folder with their data. */
final class Field implements AutoCloseable {
    private final RaceOptions options;
    private final Path folder;
    private final List<Entrant> entrants = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();

    /** Chooses the entrants, without starting them. */
    Field(RaceOptions options) throws IOException {
        this.options = options;
        folder = Files.createTempDirectory("apidrive-race-");
        Path war = options.wars.get(0);
        if (!options.files.isEmpty()) {
            options.files.forEach(files -> entrants.add(new NodeWithFiles(files, folder, war, options)));
            return;
        }
        if (options.objectStore != null) {
            OtherServer store = otherServer(options.objectStore);
            options.wars.forEach(each ->
                    entrants.add(new NodeWithObjectStore(nameOfNextWar(), store, folder, each, options)));
            entrants.add(store);
            return;
        }
        if (options.wants(Kind.APIDRIVE)) {
            options.wars.forEach(each -> entrants.add(new ApiDrive(nameOfNextWar(), folder, each, options)));
        }
        if (options.nodes == 1) {
            if (options.wants(Kind.DISTANT)) {
                entrants.add(new DistantDatabase(folder, war, options));
            }
            add(Kind.MINIO);
            add(Kind.SEAWEEDFS);
        }
        add(Kind.GARAGE);
        add(Kind.GARAGE_FSYNC);
    }

    List<Entrant> entrants() {
        return entrants;
    }

    /** Returns a sentence for each server that is not installed. */
    List<String> omissions() {
        return omissions;
    }

    boolean runs(Entrant entrant, Workload workload) {
        return entrant.supports(workload) && (workload.scope() != Workload.Scope.MINIO || entrant instanceof ApiDrive
                || entrant instanceof Minio || !options.servers.isEmpty());
    }

    /** Starts all entrants at once. */
    void start() throws Exception {
        Parallel.run(entrants.size(), number -> {
            Files.createDirectory(entrants.get(number).folder);
            entrants.get(number).start();
        });
    }

    @Override
    public void close() {
        try {
            Parallel.run(entrants.size(), number -> entrants.get(number).close());
            DiskFiles.deleteTree(folder);
        } catch (IOException | InterruptedException | ExecutionException e) {
            System.err.println("could not stop the servers and remove " + folder + ": " + e);
        }
    }

    private String nameOfNextWar() {
        return entrants.isEmpty() ? ApiDrive.NAME : "WAR " + (entrants.size() + 1);
    }

    private OtherServer otherServer(Kind kind) {
        return switch (kind) {
            case MINIO -> new Minio(folder);
            case SEAWEEDFS -> new SeaweedFs(folder);
            case GARAGE, GARAGE_FSYNC -> new Garage(folder, options.nodes, kind == Kind.GARAGE_FSYNC);
            case APIDRIVE, DISTANT -> throw new IllegalArgumentException(kind + " is not another project's server");
        };
    }

    private void add(Kind kind) {
        if (!options.wants(kind)) {
            return;
        }
        OtherServer server = otherServer(kind);
        if (Programs.isOnPath(server.program())) {
            entrants.add(server);
        } else {
            omissions.add(server.name() + " is left out: `" + server.program() + "` is not on the PATH.");
        }
    }
}
