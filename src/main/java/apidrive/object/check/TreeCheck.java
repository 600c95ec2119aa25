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

import apidrive.cluster.replication.read.ReplicaLocator;
import apidrive.common.fsck.Check;
import apidrive.common.fsck.Finding;
import apidrive.common.wire.ChunkId;
import apidrive.object.PinnedObjects;
import apidrive.object.read.ObjectReader;

/**
 * Checks that every chunk of a database's objects exists and is pinned. A finding is reported only if the object still
 * exists after the check, because a client may have deleted it in the meantime.
 */
public final class TreeCheck implements Check {
    private static final int PAGE = 512;  // chunks
    private static final int OBJECTS = 64;  // read at once
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);  // after which a call checks no further objects

    private final PinnedObjects objects;
    private final ObjectReader reader;
    private final ReplicaLocator locator;
    private final TreeFindings treeFindings;
    private final InstantSource clock;

    /** {@code reader} reads trees without renewing leases. */
    public TreeCheck(PinnedObjects objects, ObjectReader reader, ReplicaLocator locator, TreeFindings treeFindings,
            InstantSource clock) {
        this.objects = objects;
        this.reader = reader;
        this.locator = locator;
        this.treeFindings = treeFindings;
        this.clock = clock;
    }

    @Override
    public Page check(String after) {
        TreeCursor cursor = TreeCursor.parse(after);
        TreeScan scan = new TreeScan(reader, PAGE, TIME_LIMIT);
        boolean isEnd = false;
        while (!isEnd && scan.hasRoom()) {
            List<PinnedObjects.PinnedObject> batch = objects.after(cursor.after(), OBJECTS);
            isEnd = batch.size() < OBJECTS;
            for (PinnedObjects.PinnedObject object : batch) {
                if (!scan.hasRoom()) {
                    isEnd = false;
                    break;
                }
                cursor = scan.add(object, cursor);
            }
            isEnd &= cursor.isBetweenObjects();
        }
        return page(scan, isEnd ? Optional.empty() : Optional.of(cursor.text()));
    }

    private Page page(TreeScan scan, Optional<String> next) {
        Set<ChunkId> all = new HashSet<>();
        scan.byObject().values().forEach(positions -> all.addAll(positions.keySet()));
        ReplicaLocator.Locations locations = locator.locate(all);
        Instant now = clock.instant();
        List<Finding> findings = new ArrayList<>();
        long unknown = scan.unknown();
        for (Map.Entry<PinnedObjects.PinnedObject, Map<ChunkId, String>> entry : scan.byObject().entrySet()) {
            TreeFindings.Result result =
                    treeFindings.check(entry.getKey(), entry.getValue(), scan.broken(), locations, now);
            unknown += result.unknown();
            if (!result.findings().isEmpty()) {
                String name = objects.name(entry.getKey().pin());
                if (!name.isEmpty()) {
                    result.findings().forEach(finding -> findings.add(finding.of(name)));
                }
            }
        }
        return new Page(scan.checked(), unknown, findings, next, locations.unreachable());
    }
}
