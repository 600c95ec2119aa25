package apidrive.http.connection;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.job.Threads;
import apidrive.http.route.Route;
import com.google.common.collect.Maps;

/** The queues for the first and the further {@linkplain Turn turns} of one group of routes. Thread-safe. */
record TurnQueues(FairQueue first, FairQueue further, ProcessorUsage usage) {

    /** For each address. Fewer would slow down clients whose requests wait for commits. */
    private static final int FIRST_TURNS = Math.max(24, 4 * Runtime.getRuntime().availableProcessors());
    /** For each address. One credential has a third at least, so it can always use all processors. */
    private static final int FURTHER_TURNS = 3 * Runtime.getRuntime().availableProcessors();

    /**
     * Files and chunks share their further turns, so that mixing them gains nothing. Administrators, peers and health
     * checks share a second queue, so that they do not wait behind the transfers of their address.
     */
    static Map<Route.Threads, TurnQueues> byGroup(ProcessorUsage usage) {
        FairQueue ofData = FairQueue.perAddress(FURTHER_TURNS);
        FairQueue ofOthers = FairQueue.perAddress(FURTHER_TURNS);
        return Maps.toMap(List.of(Route.Threads.values()), group -> new TurnQueues(FairQueue.perAddress(FIRST_TURNS),
                group == Route.Threads.CLIENT || group == Route.Threads.CHUNK ? ofData : ofOthers, usage));
    }

    /**
     * Returns the queue from which a route of this client needs its turn instead of {@link #first}, if any. Ask after
     * a wait for a first turn, because a burst shows its usage only then.
     */
    Optional<FairQueue> insteadOfFirst(Client client) {
        return usage.mustYield(client.address()) ? Optional.of(further) : Optional.empty();
    }
}
