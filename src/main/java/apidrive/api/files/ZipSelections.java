package apidrive.api.files;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import apidrive.directory.base.secret.Secret;

/**
 * The posted selections for zip files, as bodies, which take less memory than their parsed names. When they are too
 * large together, the address that has the most loses its oldest. Thread-safe.
 */
final class ZipSelections {
    static final Duration LIFETIME = Duration.ofMinutes(10);

    private static final int MAX_BYTES = 16 << 20;
    private static final int ENTRY_BYTES = 8 << 10;  // keeps the entries so few that each addition can scan them

    private record Selection(String address, byte[] body, Instant endsAt) {
        long bytes() {
            return (long) ENTRY_BYTES + body.length;
        }
    }

    private final Map<String, Selection> oldestFirst = new LinkedHashMap<>();

    /** Saves a body, and returns its id. */
    synchronized String add(String address, byte[] body, Instant now) {
        String id = Secret.random();
        oldestFirst.values().removeIf(selection -> selection.endsAt().isBefore(now));
        oldestFirst.put(id, new Selection(address, body, now.plus(LIFETIME)));
        while (oldestFirst.values().stream().mapToLong(Selection::bytes).sum() > MAX_BYTES) {
            removeOldestOfLargestAddress();
        }
        return id;
    }

    /** Returns a body; empty if it has expired or was pushed out. */
    synchronized Optional<byte[]> find(String id, Instant now) {
        return Optional.ofNullable(oldestFirst.get(id)).filter(selection -> !selection.endsAt().isBefore(now))
                .map(Selection::body);
    }

    private void removeOldestOfLargestAddress() {
        Map<String, Long> bytes = new HashMap<>();
        oldestFirst.values().forEach(selection -> bytes.merge(selection.address(), selection.bytes(), Long::sum));
        String largest = Collections.max(bytes.entrySet(), Map.Entry.comparingByValue()).getKey();
        oldestFirst.values().stream().filter(selection -> selection.address().equals(largest)).findFirst()
                .ifPresent(oldestFirst.values()::remove);
    }
}
