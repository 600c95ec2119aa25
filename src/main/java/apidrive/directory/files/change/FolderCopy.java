package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.DIRECTORY_UNAVAILABLE;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Outage;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.FolderWalk;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.quota.RemainingQuota;

/**
 * A copy of a folder within its space that has yet to be finished. Each transaction copies one page of a recursive
 * listing, so other writers never wait long. After a failure, the pages that were copied stay.
 *
 * @param to     the path of the copy
 * @param after  the last path of the previous page, relative to the source
 * @param latest the folder in the copy in which that page has ended
 */
public record FolderCopy(EntryPath source, FilePath to, String after, EntryPath latest) {
    private static final String NEW_NUMBERS = "SELECT nextval('directory.entry_entry_seq') FROM generate_series(1, ?)";
    private static final String SIZE = "SELECT bytes FROM directory.total WHERE space = ? AND entry = ?";

    /** Adds the nameless files of folders, which no listing has. Skips the entries that have just been deleted. */
    private static final String INSERT = """
            WITH given AS (
                SELECT ?::integer AS space, ?::timestamptz AS now, ?::text AS uploader, ?::text AS owner,
                       ?::uuid AS account),
            listed AS (
                SELECT * FROM unnest(?::bigint[], ?::bigint[], ?::bigint[], ?::text[])
                           AS listed (original, number, parent, key)),
            wanted AS MATERIALIZED (
                SELECT * FROM listed
                 UNION ALL
                SELECT nameless.entry, nextval('directory.entry_entry_seq'), number, ''
                  FROM given, listed, LATERAL (SELECT entry FROM directory.entry
                                                WHERE space = given.space AND parent = original AND key = ''
                                                LIMIT 1) AS nameless
                 WHERE right(listed.key, 1) = '/'),
            copies AS MATERIALIZED (
                SELECT * FROM given CROSS JOIN wanted
                 CROSS JOIN LATERAL (SELECT is_explicit FROM directory.entry
                                      WHERE space = given.space AND entry = original LIMIT 1) AS present
                  LEFT JOIN LATERAL (SELECT content, media_type, headers, metadata, executable, btime,
                                            COALESCE(mtime, extract(epoch FROM stored_at)::numeric) AS mtime
                                       FROM directory.version WHERE space = given.space AND entry = original
                                      ORDER BY version DESC LIMIT 1) AS current ON true),
            entries AS (
                INSERT INTO directory.entry (space, entry, parent, key, version, stored_at, created_at, is_explicit,
                                             owner)
                SELECT space, number, parent, key, CASE WHEN content IS NOT NULL THEN 1 END, now, now, is_explicit,
                       owner
                  FROM copies),
            versions AS (
                INSERT INTO directory.version (space, entry, version, content, media_type, headers, metadata, mtime,
                                               btime, executable, stored_at, modified_by, owner)
                SELECT space, number, 1, content, media_type, headers, metadata, mtime, btime, executable, now,
                       account, owner
                  FROM copies WHERE content IS NOT NULL),
            properties AS (
                INSERT INTO directory.dead_properties (space, entry, properties, owner)
                SELECT space, number, found.properties, owner
                  FROM copies, LATERAL (SELECT properties FROM directory.dead_properties
                                         WHERE space = copies.space AND entry = original LIMIT 1) AS found),
            rights AS (
                INSERT INTO directory.right (space, entry, subject, is_recursive,
                                             may_see, may_read, may_add, may_change, may_delete)
                SELECT space, number, uploader, false, true, true, true, true, true
                  FROM copies WHERE uploader IS NOT NULL)
            SELECT number, (SELECT size FROM directory.content WHERE space = copies.space AND content = copies.content)
              FROM copies""";

    /** The number of a file or folder, and the place of its copy. */
    private record Item(long original, EntryPath copy) {
        long number() {
            return copy.entry().orElseThrow();
        }

        long parent() {
            return copy.entries().get(copy.path().keys().size() - 1);
        }

        EntryPath deepestFolder() {
            return copy.path().isFolder() ? copy : copy.first(copy.path().keys().size() - 1);
        }
    }

    /** The entries that a transaction has added, and what it has left to do. */
    private record Batch(List<Item> added, Optional<FolderCopy> rest) {
    }

    /**
     * Creates the copy in {@code folder}, and copies the first page. Returns the rest, if there is any. Throws
     * FILE_EXISTS, QUOTA_EXCEEDED, and MALFORMED if a path would get too long.
     */
    static Optional<FolderCopy> begin(Change change, Found source, Found folder, FilePath to) throws SQLException {
        change.requireFree(folder, to);
        FolderRows.requirePathsFit(change.connection(), source.space(), source.last(), source.path(), to);
        EntryPath top = EntryPath.of(folder, to.key(), newNumbers(change.connection(), 1).next());
        FolderCopy copy = new FolderCopy(EntryPath.of(source), to, "", top);
        if (copy.insert(change, List.of(new Item(source.last(), top))).isEmpty()) {
            throw PathLookup.notFound(source.path());  // deleted meanwhile with its last S3 key
        }
        long freedBytes = -change.addedBytes();  // by a folder that the copy replaces
        Batch first = copy.copyPage(change);
        if (first.rest().isPresent() && !to.isPublic()) {
            copy.requireQuota(change.connection(), freedBytes);
        }
        change.log(Event.of(Action.COPY, top).from(copy.source()));
        return first.rest();
    }

    /** Returns the error for a copy that may have made commits. An outage must not look like a refusal then. */
    public static RuntimeException interrupted(RuntimeException failure) {
        boolean isOutage = failure instanceof ProblemException problem ? DIRECTORY_UNAVAILABLE.matches(problem)
                : SqlFailure.isUnavailable(failure);
        return !isOutage ? failure
                : Outage.unknownOutcome("the directory failed half-way, so some files may have been copied", failure);
    }

    /**
     * Copies the next page, and returns the rest. Logs each entry that it adds to a folder of an earlier transaction;
     * that row covers what the entry contains.
     */
    Optional<FolderCopy> resume(Change change) throws SQLException {
        requireInPlace(change, source).require(Right.READ);
        requireInPlace(change, latest.first(to.keys().size())).require(Right.ADD);
        requireInPlace(change, latest);
        change.requireUnlocked(latest.space(), latest.path());
        Batch batch = copyPage(change);
        change.log(batch.added().stream().filter(item -> latest.entries().contains(item.parent()))
                .map(item -> Event.of(Action.COPY, item.copy())).toList());
        return batch.rest();
    }

    /** Refuses a copy that would fail half way, by the size that the source had a moment ago. */
    private void requireQuota(Connection connection, long freedBytes) throws SQLException {
        long size = Sql.first(connection, SIZE, row -> row.getLong(1), source.space(), source.entry().orElseThrow())
                .orElse(0L);
        if (size > RemainingQuota.of(connection, to.space(), Math.max(0, freedBytes))) {
            throw Ledger.overQuota();
        }
    }

    private Found requireInPlace(Change change, EntryPath folder) throws SQLException {
        Found found = PathLookup.find(change.connection(), folder.path(), change.caller());
        if (!found.entries().equals(folder.entries())) {
            throw PRECONDITION_FAILED.because("the copy is incomplete, because the folder '" + folder.path()
                    + "' was moved or deleted meanwhile");
        }
        return found;
    }

    private Batch copyPage(Change change) throws SQLException {
        Page<Entry> page = new FolderWalk(change.connection(), "", PageLimit.STREAMED, true, Optional.empty())
                .page(source.space(), source.entry().orElseThrow(), after);
        List<Item> items = place(page.items(), newNumbers(change.connection(), page.items().size()));
        EntryPath last = items.isEmpty() ? latest : items.getLast().deepestFolder();
        return new Batch(insert(change, items),
                page.continuesAfter().map(entry -> new FolderCopy(source, to, entry.path(), last)));
    }

    /** A listing has each folder directly before its contents, so the previous path has all folders of the next. */
    private List<Item> place(List<Entry> listed, Iterator<Long> numbers) {
        List<Item> items = new ArrayList<>();
        List<Long> entries = latest.entries();
        for (Entry entry : listed) {
            if (to.contains(source.path().resolve(entry.path()))) {
                continue;  // the folder is copied into itself, and this is a part of the copy
            }
            FilePath path = to.resolve(entry.path());
            entries = new ArrayList<>(entries.subList(0, path.keys().size()));
            entries.add(numbers.next());
            items.add(new Item(entry.id(), new EntryPath(source.space(), path, entries)));
        }
        return items;
    }

    /** Returns the items whose originals still exist. */
    private List<Item> insert(Change change, List<Item> items) throws SQLException {
        Connection connection = change.connection();
        Caller caller = change.caller();
        Set<Long> inserted = new HashSet<>();
        Sql.each(connection, INSERT, row -> {
            inserted.add(row.getLong(1));
            change.addUsed(row.getLong(2));
        }, source.space(), change.now(), caller.uploader(to), caller.ownerId(to), caller.account().orElse(null),
                Sql.array(connection, "bigint", items, Item::original),
                Sql.array(connection, "bigint", items, Item::number),
                Sql.array(connection, "bigint", items, Item::parent),
                Sql.array(connection, "text", items, item -> item.copy().path().key()));
        return items.stream().filter(item -> inserted.contains(item.number())).toList();
    }

    private static Iterator<Long> newNumbers(Connection connection, int count) throws SQLException {
        return Sql.rows(connection, NEW_NUMBERS, row -> row.getLong(1), count).iterator();
    }
}
