package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.lookup.PathDetails;
import apidrive.directory.files.lookup.PathLookup;
import com.google.common.collect.Lists;

/**
 * The files and folders that each person has marked. A favourite is only the number of an entry: it follows moves,
 * gives no right, and changes nothing that other people can see. Thread-safe.
 */
public final class Favourites {
    /** For one account. A listing reads them all. */
    public static final int MAX_COUNT = 5_000;

    /** Limits the heap that a page takes, because each file comes with its metadata. */
    private static final int PAGE_ITEMS = 100;
    private static final String ALL = "SELECT entry FROM directory.favourite WHERE account = ? ORDER BY entry";
    private static final String LOCK = "SELECT FROM directory.account WHERE account = ? FOR NO KEY UPDATE";
    private static final String ADD = "INSERT INTO directory.favourite (account, entry) VALUES (?, ?)";
    private static final String REMOVE = "DELETE FROM directory.favourite WHERE account = ? AND entry = ANY (?)";

    /** A marked file or folder at its present path. */
    public record Favourite(FilePath path, Entry entry) {
        private static Favourite of(PathDetails details) {
            PathLookup.Found found = details.state().found();
            return new Favourite(found.path(), new Entry(found.last(), found.path().name(), details.storedAt(),
                    details.state().version(), details.shownTotal()));
        }
    }

    private final Database database;

    public Favourites(Database database) {
        this.database = database;
    }

    /** Returns the numbers, ascending. They include entries that are gone, or that the caller may no longer see. */
    public List<Long> ids(Caller caller) {
        return database.rows(ALL, row -> row.getLong(1), caller.account().orElseThrow());
    }

    /** Returns a page of the favourites that the caller may see now, with numbers above {@code after}, ascending. */
    public Page<Favourite> page(Caller caller, long after) {
        List<Long> ids = ids(caller).stream().filter(id -> id > after).toList();
        return database.inSnapshot(connection -> {
            PageBuilder<Favourite> page = new PageBuilder<>(PageLimit.ofAnswer(PAGE_ITEMS),
                    favourite -> favourite.path().pageBytes() + favourite.entry().textBytes());
            for (List<Long> batch : Lists.partition(ids, PathDetails.BATCH)) {
                PathDetails.findByIds(connection, batch, caller).stream().map(Favourite::of).forEach(page::add);
                if (page.isComplete()) {
                    break;
                }
            }
            return page.page();
        });
    }

    /** Marks or unmarks the entry with this number. Throws like {@link #set(FilePath, Caller, boolean)}. */
    public void set(long id, Caller caller, boolean isFavourite) {
        PathDetails visible = database.inSnapshot(connection -> PathDetails.findByIds(connection, List.of(id), caller))
                .stream().findAny().orElseThrow(() -> FILE_NOT_FOUND.because("no file or folder has this id"));
        set(visible.state().found().path(), caller, isFavourite);
    }

    /**
     * Marks or unmarks a file or folder that the caller may see. Throws FILE_NOT_FOUND, QUOTA_EXCEEDED, NO_FREE_SLOT,
     * and FORBIDDEN for a limited credential, because favourites belong to the whole account.
     */
    public void set(FilePath path, Caller caller, boolean isFavourite) {
        caller.limit().requireNone();
        UUID account = caller.account().orElseThrow();
        List<Long> before = ids(caller);
        Set<Long> lost = !isFavourite || before.size() < MAX_COUNT ? Set.of()
                : database.inSnapshot(connection -> lost(connection, before, caller));  // slow, so without the lock
        database.run(connection -> {
            long entry = PathLookup.require(connection, path, caller).last();
            Sql.rows(connection, LOCK, row -> row, account);
            List<Long> present = Sql.rows(connection, ALL, row -> row.getLong(1), account);
            if (!isFavourite) {
                remove(connection, account, List.of(entry));
            } else if (!present.contains(entry)) {
                DirectoryRoom.read(connection).requireNotFull();
                boolean isFull = present.size() >= MAX_COUNT;
                if (isFull && remove(connection, account, lost) == 0) {
                    throw QUOTA_EXCEEDED.because("an account has at most " + MAX_COUNT + " favourites")
                            .withReason("too-many", MAX_COUNT);
                }
                Sql.run(connection, ADD, account, entry);
            }
        });
    }

    /** Treats deleted and hidden entries alike, so that the limit does not reveal which of them still exist. */
    private static Set<Long> lost(Connection connection, List<Long> ids, Caller caller) throws SQLException {
        Set<Long> lost = new HashSet<>(ids);
        for (List<Long> batch : Lists.partition(ids, PathDetails.BATCH)) {
            PathDetails.findByIds(connection, batch, caller)
                    .forEach(visible -> lost.remove(visible.state().found().last()));
        }
        return lost;
    }

    private static int remove(Connection connection, UUID account, Collection<Long> ids) throws SQLException {
        return Sql.run(connection, REMOVE, account, connection.createArrayOf("bigint", ids.toArray()));
    }
}
