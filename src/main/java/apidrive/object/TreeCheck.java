package apidrive.object;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.chunk.Check;
import apidrive.chunk.Finding;
import apidrive.repair.Whereabouts;
import apidrive.wire.ChunkId;

/**
 * Checks that all chunks of the objects of a database exist, and have the pins that keep them. A fault counts only if
 * the object still exists afterwards, because a client may have deleted it.
 */
public final class TreeCheck implements Check {
    private static final int PAGE = 512;  // chunks
    private static final int OBJECTS = 64;  // read at once
    private static final Duration LIMIT = Duration.ofSeconds(10);  // after which a call checks no further objects

    private final KeptObjects objects;
    private final ObjectReader reader;
    private final Whereabouts whereabouts;
    private final TreeDoubts doubts;
    private final InstantSource clock;

    /** {@code reader} reads trees without renewing leases. */
    public TreeCheck(KeptObjects objects, ObjectReader reader, Whereabouts whereabouts, TreeDoubts doubts,
            InstantSource clock) {
        this.objects = objects;
        this.reader = reader;
        this.whereabouts = whereabouts;
        this.doubts = doubts;
        this.clock = clock;
    }

    @Override
    public Page look(String after) {
        TreePlace place = TreePlace.parse(after);
        TreePieces pieces = new TreePieces(reader, PAGE, LIMIT);
        boolean isEnd = false;
        while (!isEnd && pieces.hasRoom()) {
            List<KeptObjects.Kept> some = objects.after(place.after(), OBJECTS);
            isEnd = some.size() < OBJECTS;
            for (KeptObjects.Kept object : some) {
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

    private Page page(TreePieces pieces, Optional<String> next) {
        Set<ChunkId> all = new HashSet<>();
        pieces.byObject().values().forEach(some -> all.addAll(some.keySet()));
        Whereabouts.Answer answer = whereabouts.of(all);
        Instant now = clock.instant();
        List<Finding> findings = new ArrayList<>();
        long unknown = pieces.unknown();
        for (Map.Entry<KeptObjects.Kept, Map<ChunkId, String>> one : pieces.byObject().entrySet()) {
            TreeDoubts.Doubts some = doubts.of(one.getKey(), one.getValue(), pieces.broken(), answer, now);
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
