package apidrive.app.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import apidrive.app.TestNode;
import apidrive.app.growth.Meter.Cost;
import apidrive.app.growth.Meter.Use;
import apidrive.common.job.JobRunner;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

/**
 * Finds statements that read a whole table or space. Two nodes run the same jobs and requests, one with 10,000 files
 * and about 500 people, the other with ten times as many. A statement fails the test if its buffers, rows or calls
 * more than double. Dumps, backups, searches and rebuilds of indexes may grow.
 *
 * <p>Jobs run only when the test asks for a step, so each cost belongs to one job or request. The most expensive step
 * of a job counts. Work in pages therefore passes if the small drive fills a page: at most 5,000 files, or 500 people.
 */
class GrowthTest {
    private static final int FILES = 10_000;
    private static final int FILES_PER_FOLDER = 100;
    private static final int PEOPLE = 490;  // just under a page of 500; a short last page would lower the average
    private static final int STEPS = 4;  // of each job, before the requests and after them
    // Smaller costs always pass. Reading 100,000 rows takes more buffers, even in an index.
    private static final int MIN_BUFFERS = 450;
    private static final int MIN_ROWS = 500;
    private static final int MIN_CALLS = 200;
    /**
     * The rows of their full pages share folders and blocks in the small drive, which saves up to two thirds.
     * So these may take five times the buffers; reading everything grows tenfold.
     */
    private static final Set<String> SHARING_PAGES = Set.of("job file-history", "job chunk-sums");
    private static final String DUMP_JOB = "directory-dump";

    @Test
    void no_statement_costs_twice_as_much_in_a_tenfold_drive() {
        Map<Use, String> growing = findGrowth();
        if (!growing.isEmpty()) {  // a job, too, may have met a connection that had not read the catalog yet
            growing.keySet().retainAll(findGrowth().keySet());
        }

        assertThat(growing).withFailMessage("These statements grow with the drive:%n%n%s",
                String.join("\n", growing.values())).isEmpty();
    }

    /** Returns the uses that have grown, each with its costs and its SQL. */
    private static Map<Use, String> findGrowth() {
        Map<Use, Cost> small = measure(FILES).costs();
        Meter large = measure(10 * FILES);
        assertThat(large.costs().keySet()).extracting(Use::work)
                .contains("job pins", "S3 PutObject", "GET /api/admin/spaces");

        Map<Long, Cost> elsewhere = new HashMap<>();  // for a statement that a cache has saved in the small drive
        small.forEach((use, cost) -> elsewhere.merge(use.statement(), cost, Cost::max));
        Map<Use, String> growing = new LinkedHashMap<>();
        large.costs().forEach((use, cost) -> {
            Cost before = small.getOrDefault(use, elsewhere.getOrDefault(use.statement(), Cost.NONE));
            if (hasGrown(before, cost, SHARING_PAGES.contains(use.work()) ? 5 : 2)) {
                growing.put(use, "%s: from %s to %s%n%s%n".formatted(use.work(), before, cost, large.text(use)));
            }
        });
        return growing;
    }

    /** The rows of a page share the few blocks of a small table. In a large one, each may have its own block. */
    private static boolean hasGrown(Cost small, Cost large, int bufferFactor) {
        return large.buffers() > Math.max(MIN_BUFFERS + small.rows(), bufferFactor * small.buffers())
                || large.rows() > Math.max(MIN_ROWS, 2 * small.rows())
                || large.calls() > Math.max(MIN_CALLS, 2 * small.calls());
    }

    private static Meter measure(int files) {
        try (TestNode node = TestNode.startDurable(Map.of("open-network", "false", "min-job-wait", "P1D"))) {
            Meter meter = new Meter(node.database());
            try (CommonRequests requests = new CommonRequests(node, meter::measureRequest)) {
                fill(node.database(), files);
                settle(node, meter);
                runJobs(node.jobs(), meter);
                requests.sendAll();
                requests.sendAll();
                runJobs(node.jobs(), meter);
            }
            return meter;
        }
    }

    /**
     * One space has nine tenths of the files. Each other person has one file, and one in the trash. Autovacuum is off,
     * because it would change plans at any moment.
     */
    private static void fill(TestDatabase database, int files) {
        database.execute(String.join(";", database.texts("""
                SELECT format('ALTER TABLE %s SET (autovacuum_enabled = off)', oid::regclass) FROM pg_class
                 WHERE relkind = 'r' AND relnamespace::regnamespace::text IN ('directory', 'apidrive')""")));
        DriveFill fill = new DriveFill(database.superuser());
        int tenth = files / 10;
        fill.addAccounts("person-", 0, PEOPLE * files / FILES);
        for (DriveFill.Added added : List.of(fill.addFiles("person-%", "work", 6, 2, FILES_PER_FOLDER),
                fill.addFiles("ada", "tree", 0, 7 * tenth, FILES_PER_FOLDER),
                fill.addFiles("ada", "flat", 0, 2 * tenth, files))) {
            DriveFill.addChunks(database.superuser(), added);
        }
    }

    /** Empties the queues that the fill has left, except for the large space. Their backlog is no steady state. */
    private static void settle(TestNode node, Meter meter) {
        TestDatabase database = node.database();
        database.execute("""
                UPDATE directory.space_history SET is_changed = false, due_at = NULL
                 WHERE space IN (SELECT space FROM directory.space WHERE name LIKE 'person-%')""");
        while (database.number("SELECT count(*) FROM apidrive.chunk_change") > 0) {
            measureStep(node.jobs(), "chunk-sums", meter);
        }
        database.execute("VACUUM ANALYZE");
    }

    private static void runJobs(JobRunner jobs, Meter meter) {
        for (int step = 0; step < STEPS; step++) {
            jobs.statuses().stream().map(JobRunner.Status::name).filter(name -> !name.equals(DUMP_JOB))
                    .forEach(name -> measureStep(jobs, name, meter));
        }
    }

    private static void measureStep(JobRunner jobs, String name, Meter meter) {
        meter.measureStep(name, () -> runStep(jobs, name));
    }

    private static void runStep(JobRunner jobs, String name) {
        JobRunner.Status before = status(jobs, name);
        jobs.runNow(name);
        JobRunner.Status after = await().pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2))
                .until(() -> status(jobs, name),
                        now -> now.steps() > before.steps() || now.failures() > before.failures());
        assertThat(after.lastError()).as(name).isEmpty();
    }

    private static JobRunner.Status status(JobRunner jobs, String name) {
        return jobs.statuses().stream().filter(job -> job.name().equals(name)).findFirst().orElseThrow();
    }
}
