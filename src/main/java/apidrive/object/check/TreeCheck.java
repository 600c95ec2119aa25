package apidrive.object.check;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.fsck.Check;
import apidrive.fsck.Finding;
import apidrive.object.PinnedObjects;
import apidrive.object.read.ObjectReader;
import apidrive.replication.read.ReplicaLocator;
import apidrive.wire.ChunkId;

/**
 * Checks that all chunks of the objects of a database exist, and have the pins that keep them. A fault counts only if
 * the object still exists afterwards, because a client may have deleted it.
 */
public final class TreeCheck implements Check {
    private static final int PAGE = 512;  // chunks
    private static final int OBJECTS = 64;  // read at once
    private static final Duration LIMIT = Duration.ofSeconds(10);  // after which a call checks no further objects

    private final PinnedObjects objects;
    private final ObjectReader reader;
    private final ReplicaLocator whereabouts;
    private final TreeFindings doubts;
    private final InstantSource clock;

    /** {@code reader} reads trees without renewing leases. */
    public TreeCheck(PinnedObjects objects, ObjectReader reader, ReplicaLocator whereabouts, TreeFindings doubts,
            InstantSource clock) {
        this.objects = objects;
        this.reader = reader;
        this.whereabouts = whereabouts;
        this.doubts = doubts;
        this.clock = clock;
    }

    @Override
    public Page look(String after) {
        TreeCursor place = TreeCursor.parse(after);
        TreeScan pieces = new TreeScan(reader, PAGE, LIMIT);
        boolean isEnd = false;
        while (!isEnd && pieces.hasRoom()) {
            List<PinnedObjects.Kept> some = objects.after(place.after(), OBJECTS);
            isEnd = some.size() < OBJECTS;
            for (PinnedObjects.Kept object : some) {
                if (!pieces.hasRoom()) {
                    isEnd = false;
                    break;
                }
                place = pieces.add(object, place);
            }
            isEnd &= place.isWhole();
        }
        return page(pieces, isEnd ? Optional.empty() : Optional.of(place.text()));
    }

    private Page page(TreeScan pieces, Optional<String> next) {
        Set<ChunkId> all = new HashSet<>();
        pieces.byObject().values().forEach(some -> all.addAll(some.keySet()));
        ReplicaLocator.Answer answer = whereabouts.of(all);
        Instant now = clock.instant();
        List<Finding> findings = new ArrayList<>();
        long unknown = pieces.unknown();
        for (Map.Entry<PinnedObjects.Kept, Map<ChunkId, String>> one : pieces.byObject().entrySet()) {
            TreeFindings.Doubts some = doubts.of(one.getKey(), one.getValue(), pieces.broken(), answer, now);
            unknown += some.unknown();
            if (!some.findings().isEmpty()) {
                String name = objects.name(one.getKey().pin());
                if (!name.isEmpty()) {
                    some.findings().forEach(finding -> findings.add(finding.of(name)));
                }
            }
        }
        return new Page(pieces.checked(), unknown, findings, next, answer.silent());
    }
}
