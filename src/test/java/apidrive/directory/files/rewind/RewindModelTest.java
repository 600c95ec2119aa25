package apidrive.directory.files.rewind;

import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.protocols.s3.Buckets;
import apidrive.directory.protocols.s3.KeyDeletions;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.testing.Rounds;
import com.google.common.collect.Maps;
import org.junit.jupiter.api.Test;

/** Changes a space at random, and remembers its tree after each step. {@code -Dapidrive-test.seed} repeats a run. */
class RewindModelTest extends RewindFixture {
    private static final long QUOTA = 1_000_000;  // so that the history keeps everything

    private final long seed = Long.getLong("apidrive-test.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final Buckets buckets = new Buckets(directory, runner);
    private final List<Instant> moments = new ArrayList<>();
    private final Map<Instant, Map<String, Long>> trees = new TreeMap<>();

    @Test
    void each_earlier_moment_can_be_seen_and_brought_back() {
        Stream.of("ada", "bob").forEach(space -> new Spaces(runner).setQuota(space, Optional.of(QUOTA), ADMIN));
        buckets.create("ada", "versioned", ada);
        buckets.setVersioning("ada", "versioned", ada, true);
        for (int round = 0; round < Rounds.of(25, 250); round++) {
            IntStream.range(0, 1 + random.nextInt(10)).forEach(_ -> change());
            Instant moment = moments.get(random.nextInt(moments.size()));
            assertThat(treeAt(moment)).as("the view, seed %d, round %d", seed, round).isEqualTo(trees.get(moment));
            if (random.nextBoolean()) {
                rewindAndCheck("", moment);
            } else {
                List<String> folders = trees.get(moment).keySet().stream().filter(path -> path.endsWith("/")).toList();
                rewindAndCheck(folders.isEmpty() ? "" : folders.get(random.nextInt(folders.size())), moment);
            }
            assertQuotaIsExact(QUOTA);
            remember();
        }
    }

    private void rewindAndCheck(String folder, Instant moment) {
        Map<String, Long> before = tree();
        Rewind rewind;
        try {
            rewind = rewind("ada/" + folder, moment);
        } catch (ProblemException refused) {
            assertThat(refused).as("seed %d", seed).hasMessageContaining("rewind a folder above it");
            assertThat(tree()).as("the refused rewind of '%s', seed %d", folder, seed).isEqualTo(before);
            return;
        }
        assertThat(below(tree(), folder)).as("the rewind of '%s', seed %d", folder, seed)
                .isEqualTo(below(trees.get(moment), folder));
        if (random.nextBoolean()) {
            rewind("ada/" + folder, rewind.undoMoment());
            assertThat(below(tree(), folder)).as("undoing '%s', seed %d", folder, seed)
                    .isEqualTo(below(before, folder));
        }
    }

    private void change() {
        String file = folder() + "f" + random.nextInt(3);
        FilePath any = path(random.nextInt(3) == 0 ? folder() : file);
        FilePath target = path(folder() + (any.isFolder() ? "d" + random.nextInt(2) + "/" : "f" + random.nextInt(3)));
        try {
            switch (random.nextInt(14)) {
                case 0, 1, 2, 3 -> put(ada, file, 1 + random.nextInt(5));
                case 4, 5, 6 -> directory.move(any, target, ada, NONE, true);
                case 7 -> directory.copy(any, Optional.empty(), target, ada, NONE, true);
                case 8 -> trash.add(any, ada, NONE);
                case 9 -> items(ada).stream().skip(random.nextInt(3)).limit(1)
                        .forEach(item -> trash.restore("ada", item.number(), ada));
                case 10 -> directory.delete(path(folder()), ada, NONE, false);
                case 11, 12 -> moveAwayAndBack(any, target);
                default -> new KeyDeletions(directory).delete(List.of(new KeyDeletions.Deletion(
                        new ObjectKey("ada", "versioned", "f" + random.nextInt(3)), Optional.empty(),
                        Optional.empty())),
                        ada);
            }
        } catch (ProblemException impossible) {
            assertThat(impossible.problem().status()).isLessThan(500);
        }
        remember();
    }

    /** Bob changes a file or folder while he has it. Then it returns, or a file of it, or nothing. */
    private void moveAwayAndBack(FilePath from, FilePath to) {
        String away = "bob/" + moments.size() + (from.isFolder() ? "/" : "");
        move(ADMINISTRATOR, "ada/" + from, away);
        remember();
        String file = from.isFolder() ? away + "f" + random.nextInt(3) : away;
        switch (random.nextInt(6)) {
            case 0 -> put(bob, file, 1 + random.nextInt(5));
            case 1 -> move(bob, file, from.isFolder() ? away + "d0/f0" : away);
            case 2 -> trash.add(path(file), bob, NONE);
            case 3 -> move(ADMINISTRATOR, file, folder() + "f" + random.nextInt(3));
            default -> put(bob, file, 1 + random.nextInt(5), 6);
        }
        remember();
        move(ADMINISTRATOR, away, "ada/" + (random.nextBoolean() ? from : to));
    }

    private String folder() {
        return "ada/" + List.of("d0/", "d1/", "versioned/").get(random.nextInt(3))
                + List.of("", "", "d0/", "d1/", "d0/d1/").get(random.nextInt(5));
    }

    private void remember() {
        Instant now = directory.now();
        moments.add(now);
        trees.put(now, tree());
    }

    private static Map<String, Long> below(Map<String, Long> tree, String folder) {
        return Maps.filterKeys(tree, path -> path.startsWith(folder));
    }
}
