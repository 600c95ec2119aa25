package apidrive.piece;

import java.time.Duration;

import apidrive.common.sql.Database;
import apidrive.directory.store.ChunkReleases;
import apidrive.directory.store.PieceDeletions;
import apidrive.directory.store.PieceSets;
import apidrive.directory.store.Pieces;
import apidrive.directory.store.StoragePolicies;
import apidrive.directory.store.StoreStates;

/** The tables of the directory that the jobs for pieces use. */
public record PieceTables(StoreStates stores, StoragePolicies policies, PieceSets sets, Pieces pieces,
        PieceDeletions deletions, ChunkReleases releases) {
    /** Pieces that are no longer needed stay for {@code restoreWindow}. */
    public static PieceTables of(Database directory, Duration restoreWindow) {
        return new PieceTables(new StoreStates(directory), new StoragePolicies(directory),
                new PieceSets(directory, restoreWindow), new Pieces(directory, restoreWindow),
                new PieceDeletions(directory), new ChunkReleases(directory, restoreWindow));
    }
}
