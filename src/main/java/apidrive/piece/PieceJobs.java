package apidrive.piece;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;

import apidrive.common.job.Job;
import apidrive.directory.features.store.Store;
import com.google.common.collect.Maps;

/** Creates the jobs that check stores, and that move, scrub, repair and delete pieces. */
public record PieceJobs(PieceTables tables, StoreConnector connector, StripeReader reader, StripeWriter writer,
        Executor executor, InstantSource clock) {
    private static final ParallelJob.Settings CHECK = new ParallelJob.Settings("store-check",
            "Checks whether each store of pieces answers, and how full it is", 64);
    private static final ParallelJob.Settings MOVE = new ParallelJob.Settings("piece-move",
            "Moves files to the stores that the storage policy of their space names", 4);
    private static final ParallelJob.Settings SCRUB = new ParallelJob.Settings("piece-scrub",
            "Verifies the pieces on servers, on desktop members and in clouds", 8);
    private static final ParallelJob.Settings REPAIR = new ParallelJob.Settings("piece-repair",
            "Replaces pieces that are damaged, or whose store is lost or is being removed", 4);

    public List<Job> create(PieceMover mover, RepairDelays delays, DeletionGuards guards) {
        SpacesToMove toMove = new SpacesToMove(tables);
        return List.of(
                new ParallelJob<>(CHECK, _ -> tables.stores().owners(_ -> true),
                        id -> new StoreCheck(id, tables.stores(), connector, delays), executor, clock),
                new ParallelJob<>(MOVE, _ -> asOwners(toMove.next()),
                        space -> new SpaceMove(space, tables.policies(), mover), executor, clock),
                new ParallelJob<>(SCRUB, _ -> tables.stores().owners(StoreScrub::appliesTo),
                        id -> new StoreScrub(id, tables, reader, connector), executor, clock),
                new ParallelJob<>(REPAIR, now -> asOwners(tables.pieces().spacesToRepair(toEvacuate(delays, now))),
                        space -> new SpaceRepair(space, tables, reader, writer, delays), executor, clock),
                new PieceDeletionJob(tables, connector, guards, executor, clock));
    }

    private List<UUID> toEvacuate(RepairDelays delays, Instant now) {
        return tables.stores().all().stream().filter(store -> delays.needsEvacuation(store, now)).map(Store::id)
                .toList();
    }

    /** Each space is its own owner. */
    private static Map<Integer, Integer> asOwners(Collection<Integer> spaces) {
        return Maps.toMap(spaces, space -> space);
    }
}
