package apidrive.piece;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;

import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.directory.features.store.ChunkReleases;
import apidrive.directory.features.store.ObjectStoreSums;
import apidrive.directory.features.store.PieceDeletions;
import apidrive.directory.features.store.PieceSets;
import apidrive.directory.features.store.Pieces;
import apidrive.directory.features.store.StoragePolicies;
import apidrive.directory.features.store.StoreStates;
import apidrive.piece.large.LargePieces;
import apidrive.piece.large.LargeStore;

/** The tables of the directory that the jobs for pieces use. */
public record PieceTables(StoreStates stores, StoragePolicies policies, PieceSets sets, Pieces pieces,
        PieceDeletions deletions, ChunkReleases releases, ObjectStoreSums sums) {
    public static PieceTables of(Database directory, NodeConfig config) {
        return of(directory, config.directory().restoreWindow(), !config.network().isOpen());
    }

    /** Pieces that are no longer needed stay for {@code restoreWindow}. */
    static PieceTables of(Database directory, Duration restoreWindow, boolean hasDumps) {
        return new PieceTables(new StoreStates(directory), new StoragePolicies(directory),
                new PieceSets(directory, restoreWindow), new Pieces(directory, restoreWindow),
                new PieceDeletions(directory), new ChunkReleases(directory, restoreWindow, hasDumps),
                new ObjectStoreSums(directory));
    }

    /** Returns what the readers and writers of the object store share. */
    public LargePieces large(LargeStore.Connector connector, Executor executor, InstantSource clock) {
        return new LargePieces(pieces, deletions, stores, connector, executor, clock, false);
    }
}
