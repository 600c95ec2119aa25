package apidrive.cluster.release;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

import apidrive.chunk.Releases;

/** The objects and releases of a directory, in memory. For one thread. */
public final class MemoryDirectory implements DirectoryPins {
    private final Set<UUID> objects = new TreeSet<>();
    private final Map<UUID, Instant> pending = new TreeMap<>();
    private final Map<UUID, Duration> unknownSince = new TreeMap<>();
    private final Map<UUID, Duration> releasedSince = new TreeMap<>();
    private final Set<UUID> unsent = new TreeSet<>();
    private Duration runningTime = Duration.ZERO;

    /** Returns a backup. */
    public MemoryDirectory copy() {
        MemoryDirectory copy = new MemoryDirectory();
        copy.objects.addAll(objects);
        copy.pending.putAll(pending);
        copy.unknownSince.putAll(unknownSince);
        copy.releasedSince.putAll(releasedSince);
        copy.unsent.addAll(unsent);
        copy.runningTime = runningTime;
        return copy;
    }

    /** The pins of the objects; a real directory has them in its tables of objects and files. */
    public Set<UUID> objects() {
        return objects;
    }

    public boolean isReleased(UUID pin) {
        return releasedSince.containsKey(pin);
    }

    /** Deletes an object, or a failed upload, and schedules the release of its pin. */
    public void delete(UUID pin, Instant releaseAt) {
        objects.remove(pin);
        pending.merge(pin, releaseAt, (one, other) -> one.isBefore(other) ? one : other);
    }

    @Override
    public Set<UUID> released(Collection<UUID> pins) {
        pins.stream().filter(this::isUnknown).forEach(pin -> unknownSince.putIfAbsent(pin, runningTime));
        return new TreeSet<>(pins.stream().filter(this::isReleased).toList());
    }

    @Override
    public void releaseDue(Instant dueBy, int limit) {
        take(pending, at -> !at.isAfter(dueBy), limit).forEach(this::release);
    }

    @Override
    public int releaseUnknown(int limit) {
        List<UUID> expired = take(unknownSince, isOlderThan(UNKNOWN_PIN_RETENTION), limit);
        expired.stream().filter(this::isUnknown).forEach(this::release);
        return expired.size();
    }

    @Override
    public List<UUID> unsent(int limit) {
        return unsent.stream().limit(limit).toList();
    }

    @Override
    public void markSent(Collection<UUID> pins) {
        pins.forEach(unsent::remove);
    }

    @Override
    public void addRunningTime(Duration elapsed) {
        runningTime = elapsed.isNegative() ? runningTime : runningTime.plus(elapsed);
    }

    @Override
    public int purge(int limit) {
        return unsent.isEmpty() ? take(releasedSince, isOlderThan(Releases.RETENTION), limit).size() : 0;
    }

    private void release(UUID pin) {
        unknownSince.remove(pin);
        releasedSince.putIfAbsent(pin, runningTime);
        unsent.add(pin);
    }

    private boolean isUnknown(UUID pin) {
        return !isReleased(pin) && !objects.contains(pin) && !pending.containsKey(pin);
    }

    private Predicate<Duration> isOlderThan(Duration age) {
        return since -> since.plus(age).compareTo(runningTime) <= 0;
    }

    private static <T> List<UUID> take(Map<UUID, T> rows, Predicate<T> condition, int limit) {
        List<UUID> pins = rows.keySet().stream().filter(pin -> condition.test(rows.get(pin))).limit(limit).toList();
        pins.forEach(rows::remove);
        return pins;
    }
}
