package apidrive.directory.dumps;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides which dumps of a directory a node keeps. Ages count from the newest dump, and only hours and days that have
 * a dump count. So the node's own clock does not matter, and a drive that was switched off loses no dumps. Of
 * large dumps it keeps one a day, besides the newest ones.
 */
final class DumpRetention {
    private static final Duration ALL_WITHIN = Duration.ofMinutes(5);
    private static final int HOURS = 12;
    private static final int DAYS = 7;
    /** As long as nodes keep the chunks that the restored directory does not know. */
    private static final Duration EARLIER_EPOCHS = Duration.ofDays(30);
    /** Newer dumps may have been announced, and then been lost with their only node. */
    private static final int COMPLETE = 3;

    private DumpRetention() {
    }

    /**
     * Returns the dumps to keep.
     *
     * @param dumps      says for each whether this node has its bytes; not empty
     * @param olderBytes the room for older dumps. The newest ones and the last of each epoch always stay. They do not
     *                   count, so that a client who inflates the directory does not displace the dumps from before
     */
    static Set<SignedDump> kept(Map<SignedDump, Boolean> dumps, long olderBytes) {
        List<SignedDump> sorted = dumps.keySet().stream().sorted(SignedDump.NEWEST_FIRST).toList();
        Set<SignedDump> kept = new HashSet<>();
        lastOfEpochs(sorted, sorted).forEach(kept::add);
        List<SignedDump> complete = sorted.stream().filter(dumps::get).toList();
        lastOfEpochs(sorted, complete).forEach(kept::add);
        complete.stream().limit(COMPLETE).forEach(kept::add);
        long left = olderBytes;
        Comparator<SignedDump> completeFirst = Comparator.comparing(dump -> !dumps.get(dump));
        for (SignedDump dump : mostUsefulFirst(sorted, complete).sorted(completeFirst).toList()) {
            if (dump.size() <= left && kept.add(dump)) {
                left -= dump.size();
            }
        }
        return kept;
    }

    /** One date may be wrong, so an epoch ends only when two dumps that are over a day apart agree on its age. */
    private static Stream<SignedDump> lastOfEpochs(List<SignedDump> sorted, List<SignedDump> candidates) {
        List<SignedDump> lastDay = within(Duration.ofDays(1), sorted.get(0), sorted).toList();
        Stream<SignedDump> second = sorted.stream().filter(dump -> !lastDay.contains(dump)).limit(1);
        return Stream.concat(Stream.of(sorted.get(0)), second)
                .flatMap(newest -> within(EARLIER_EPOCHS, newest, newestBy(SignedDump::epoch, candidates)));
    }

    /**
     * Among the days of the last week, much smaller dumps come first: they may be from before an attack. For 30 days,
     * a dump without bytes takes no day from one that has them, because all nodes may have refused it.
     */
    private static Stream<SignedDump> mostUsefulFirst(List<SignedDump> sorted, List<SignedDump> complete) {
        List<SignedDump> lastWeek = within(Duration.ofDays(DAYS), sorted.get(0), sorted).toList();
        Comparator<SignedDump> smallFirst = Comparator.comparingLong(
                dump -> lastWeek.contains(dump) ? Long.highestOneBit(dump.size()) : Long.MAX_VALUE);
        Stream<SignedDump> days = Stream.of(within(EARLIER_EPOCHS, sorted.get(0), complete).toList(), sorted)
                .flatMap(dumps -> newestOfEach(ChronoUnit.DAYS, dumps).limit(DAYS));
        Stream<SignedDump> finer = Stream.concat(newestOfEach(ChronoUnit.HOURS, sorted).limit(HOURS),
                within(ALL_WITHIN, sorted.get(0), sorted));
        return Stream.concat(days.sorted(smallFirst), finer.filter(dump -> dump.size() <= DumpPace.LARGE_BYTES));
    }

    private static Stream<SignedDump> within(Duration age, SignedDump newest, Collection<SignedDump> dumps) {
        return dumps.stream().filter(dump -> Duration.between(dump.at(), newest.at()).abs().compareTo(age) <= 0);
    }

    private static Stream<SignedDump> newestOfEach(ChronoUnit period, List<SignedDump> sorted) {
        return newestBy(dump -> List.of(dump.epoch(), dump.at().truncatedTo(period)), sorted).stream();
    }

    private static Collection<SignedDump> newestBy(Function<SignedDump, Object> group, List<SignedDump> sorted) {
        Map<Object, SignedDump> newest = new LinkedHashMap<>();
        sorted.forEach(dump -> newest.putIfAbsent(group.apply(dump), dump));
        return newest.values();
    }
}
