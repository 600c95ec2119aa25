package apidrive.failures;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects a few faults into a network of three processes; {@code ops/test/chunk-failures} runs longer. With
 * {@code -Dapidrive-test.previous=WAR}, the network starts with that build and is upgraded.
 */
@Thorough
class FailuresIT {
    private static final Duration HOLD = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(40);
    /** The last fault may take 15 seconds more, and the loss of a disk follows. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    @Test
    void faults_never_lose_or_corrupt_acknowledged_chunks() throws Exception {
        long seed = Long.getLong("apidrive-test.seed", System.nanoTime());
        System.out.println("FailuresIT: -Dapidrive-test.seed=" + seed);
        Build build = new Build(Path.of(System.getProperty("apidrive-test.war")));
        String previous = System.getProperty("apidrive-test.previous", "");
        Build first = previous.isEmpty() ? build : new Build(Path.of(previous));
        try (Cluster cluster = new Cluster(folder, 3, seed % 2 == 0, first)) {
            cluster.start();
            try (FaultRun run = new FaultRun(cluster, seed, HOLD, PAUSE, System.out)) {
                run.start();
                if (first != build) {
                    run.inject(RollingRestart.to(build));
                }
                run.inject(List.of(new NodeKilled(), new PostgresKilled(), new NodePaused(), new NetworkCut(),
                        new NodeFull(),
                        PeerMisbehaves.wrongBytes(), PeerMisbehaves.endlessAnswers(), PeerMisbehaves.noAnswers()),
                        TIME_LIMIT);
                run.inject(new DiskLost());
                assertThat(run.verify()).isEmpty();
            }
        }
    }
}
