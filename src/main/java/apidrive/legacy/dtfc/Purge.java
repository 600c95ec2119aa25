package apidrive.legacy.dtfc;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Page;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.listing.Entry;

/**
 * Deletes the files of dtfc clients whose hashes are not in a list. The list and the files are read side by side, both
 * in ascending order, so neither has to fit in memory. Files that an administrator hid or forbade are kept.
 */
public final class Purge {
    /** The maximum number of files that one call deletes. */
    public static final int MAX_DELETES = 100_000;
    private static final int SHOWN = 100;

    /**
     * The result of a call.
     *
     * @param tracked   number of hashes in the list
     * @param untracked number of files that are not in the list and old enough
     * @param removed   how many of these were deleted
     * @param first     the lowest untracked hashes, at most 100
     */
    public record Outcome(long tracked, long untracked, long removed, List<String> first) {
    }

    private final DtfcFiles files;
    private final InstantSource clock;

    public Purge(DtfcFiles files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    /**
     * Deletes at most {@code limit} files that are not in the list and are older than {@code age}, in hash order.
     * Deletes nothing until the whole list has been read. Throws MALFORMED if the list is not sorted, and IOException
     * if the connection breaks.
     */
    public Outcome run(InputStream list, Duration age, int limit, Caller administrator) throws IOException {
        if (limit < 0 || limit > MAX_DELETES) {
            throw MALFORMED.because("at most " + MAX_DELETES + " files are deleted at once");
        }
        Instant before = clock.instant().minus(age);
        HashLines tracked = new HashLines(new BufferedInputStream(list));
        List<String> found = new ArrayList<>();
        long untracked = 0;
        Optional<String> line = tracked.next();
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            Page<Entry> page = files.page(after.get(), administrator);
            List<String> old = new ArrayList<>();
            for (Entry entry : page.items()) {
                String name = entry.name();
                while (line.isPresent() && line.get().compareTo(name) < 0) {
                    line = tracked.next();
                }
                if (!line.equals(Optional.of(name)) && entry.storedAt().isBefore(before)) {
                    old.add(name);
                }
            }
            old.removeAll(files.withTombstone(old));
            untracked += old.size();
            old.stream().limit(Math.max(limit, SHOWN) - found.size()).forEach(found::add);
            after = page.continuesAfter().map(Entry::path);
        }
        while (line.isPresent()) {
            line = tracked.next();
        }
        long removed = found.stream().limit(limit).filter(hash -> files.purge(hash, before, administrator)).count();
        return new Outcome(tracked.count(), untracked, removed,
                List.copyOf(found.subList(0, Math.min(SHOWN, found.size()))));
    }
}
