package apidrive.directory.origin;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.batch.RowWriter;
import apidrive.common.batch.WriteBudget;
import apidrive.common.owner.Owner;
import apidrive.common.sql.CancellableWork;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.account.AccountKeys;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Audit;
import apidrive.directory.account.Credentials;
import apidrive.directory.account.Exposures;
import apidrive.directory.account.Members;
import apidrive.directory.account.PriorityTransaction;
import apidrive.directory.share.Shares;

/**
 * Lets a person keep or remove what a {@link Suspension} has marked: the things of their own account, and those that a
 * former member has left in their spaces. The actor must have the session of an account. Thread-safe.
 */
public final class Reviews {
    /** The number of items per page. */
    public static final int PAGE = 50;
    private static final long BYTES_PER_ITEM = 4_096;  // suspending and keeping a link write eight rows

    /** A store that is being removed needs no decision. An account does not review its own appointment. */
    private static final String WAITING = """
            SELECT number, origin.kind FROM directory.origin, directory.account AS me
             WHERE me.account = ? AND needs_review AND (origin.account = me.account OR origin.account IS NULL)
               AND NOT (origin.kind IN ('account', 'administrator') AND target = me.account)
               AND NOT EXISTS (SELECT FROM directory.store WHERE store = origin.store AND is_draining) AND
            """ + Origins.MANAGES;
    private static final String COUNT = "SELECT count(*) FROM (" + WAITING + ") AS waiting";
    private static final String ITEMS = ReviewItem.SELECT + """
            WHERE number IN (SELECT number FROM (%s AND number < ? ORDER BY number DESC LIMIT ?) AS waiting)
            ORDER BY number DESC""".formatted(WAITING);
    private static final String ITEM = ReviewItem.SELECT + "WHERE number = ?";
    private static final String LOCK = WAITING + "AND (? OR number = ANY (?)) ORDER BY number FOR UPDATE OF origin";
    /** The person now vouches for the thing, so it no longer keeps an ended credential in their list. */
    private static final String KEEP = """
            UPDATE directory.origin SET needs_review = false, account = ?, credential = NULL, token_holder = NULL
             WHERE number = ANY (?)""";
    private static final String PEOPLE = "SELECT person FROM directory.origin WHERE number = ANY (?)";
    private static final String SHARES =
            "SELECT share FROM directory.origin WHERE number = ANY (?) AND kind = 'share'";
    private static final String GROUPS = """
            SELECT space.account FROM directory.origin JOIN directory.space USING (space)
             WHERE number = ANY (?) AND kind = 'role'""";
    private static final String PROVIDERS = """
            SELECT number, id, is_suspended FROM directory.origin JOIN directory.provider ON id = origin.provider
             WHERE number = ANY (?)""";
    private static final String DELETE = "DELETE FROM directory.origin WHERE number = ANY (?)";

    private final Database database;
    private final Shares shares;
    private final Accounts accounts;
    /** A reset must never wait. It rewrites only what was created or kept since the last one, so keeping pays. */
    private final WriteBudget writeBudget = new WriteBudget();

    public Reviews(Database database, Shares shares) {
        this.database = database;
        this.shares = shares;
        this.accounts = new Accounts(database);
    }

    public long count(UUID account) {
        return database.first(COUNT, row -> row.getLong(1), account).orElseThrow();
    }

    /** Returns a page of the items with a number below {@code before}, the newest first. */
    public List<ReviewItem> page(UUID account, long before) {
        return database.rows(ITEMS, ReviewItem::of, account, before, PAGE);
    }

    /**
     * Lets things work again. Throws NOT_FOUND, and changes nothing, unless all of them wait for this account.
     * Throws BUSY if the account has just kept tens of thousands.
     *
     * @param numbers      empty for all items
     * @param keepsSecrets whether links keep their secrets, which an intruder could have listed
     */
    public void keep(Optional<Set<Long>> numbers, boolean keepsSecrets, Audit.Actor actor) {
        UUID keeper = actor.account().orElseThrow();
        RowWriter writer = RowWriter.of(Owner.ofAccount(keeper));
        writeBudget.await(writer);
        inCancellableTransaction(connection -> {
            List<Effects.Row> rows = lock(connection, numbers, actor);
            List<UUID> groups = Sql.rows(connection, GROUPS, row -> row.getObject(1, UUID.class),
                    array(connection, rows));
            writeBudget.add(writer, rows.size() * BYTES_PER_ITEM + 2 * Members.writtenBytes(connection, groups));
            Sql.run(connection, KEEP, keeper, array(connection, rows));
            Effects.KEEP.apply(connection, rows);
            Array ofPeople = array(connection, rows.stream().filter(row -> row.kind().controlsAccount()).toList());
            for (UUID person : Sql.rows(connection, PEOPLE, row -> row.getObject(1, UUID.class), ofPeople)) {
                Origins.addSponsor(connection, person, keeper);
            }
            if (!keepsSecrets) {
                shares.replaceSecrets(connection, Sql.rows(connection, SHARES, row -> row.getObject(1, UUID.class),
                        array(connection, rows)), keeper);
            }
            CancellableWork.end(connection);
            audit(connection, actor, keepsSecrets ? "keep-with-same-links" : "keep", rows);
            return rows;
        });
    }

    /**
     * Deletes things; a store is drained first. Throws like {@link #keep}, and KEY_CONFLICT for the last key of an
     * encrypted space.
     *
     * @param numbers empty for all suspended items. The others, such as accounts, are only removed by number
     */
    public void remove(Optional<Set<Long>> numbers, Audit.Actor actor) {
        Database.Work<List<Effects.Row>> removal = connection -> {
            List<Effects.Row> rows = lock(connection, numbers, actor);
            if (numbers.isPresent() && rows.stream().anyMatch(row -> row.kind() == OriginKind.JOIN_TOKEN)) {
                throw MALFORMED.because("a server has joined with this token; an operator must expel the server");
            }
            if (numbers.isPresent() && rows.stream().anyMatch(row -> row.kind() == OriginKind.OBJECT_LOCK)) {
                throw MALFORMED.because("set the default retention of each bucket with an S3 client, then keep it");
            }
            Set<Long> working = prepareProviders(connection, rows, actor);
            if (numbers.isPresent() && !working.isEmpty()) {
                throw MALFORMED.because("people sign in through this provider; remove it in the settings");
            }
            List<Effects.Row> suspended = rows.stream()
                    .filter(row -> row.kind().isSuspendable() && !working.contains(row.number())).toList();
            Effects.REMOVE.apply(connection, suspended);
            Sql.run(connection, DELETE, array(connection, suspended));
            CancellableWork.end(connection);
            audit(connection, actor, "remove", suspended);
            return rows;
        };
        List<Effects.Row> chosen = actor.isAdministrator()  // removing a provider ends the access of others
                ? PriorityTransaction.ofAdministrator(database).call(removal) : inCancellableTransaction(removal);
        chosen.stream().filter(row -> !row.kind().isSuspendable())
                .forEach(row -> database.first(ITEM, ReviewItem::of, row.number())
                        .filter(item -> numbers.isPresent() || item.isSuspended())
                        .ifPresent(item -> undo(item, actor)));
    }

    /** The work must call {@link CancellableWork#end}. */
    private <T> T inCancellableTransaction(Database.Work<T> work) {
        return CancellableWork.explainCancellation(() -> database.inTransaction(connection -> {
            CancellableWork.CHANGE.begin(connection);
            return work.on(connection);
        }));
    }

    /** Ends the access that came through the suspended providers. Returns the numbers of the others, which stay. */
    private static Set<Long> prepareProviders(Connection connection, List<Effects.Row> rows, Audit.Actor actor)
            throws SQLException {
        Set<Long> working = new HashSet<>();
        Sql.each(connection, PROVIDERS, row -> {
            if (row.getBoolean(3)) {
                Exposures.endOfServer(connection, row.getObject(2, UUID.class), actor);
            } else {
                working.add(row.getLong(1));
            }
        }, array(connection, rows));
        return working;
    }

    /** Removes a thing that has no {@link Effects#REMOVE effect}. Each of these changes also deletes the origin. */
    private void undo(ReviewItem item, Audit.Actor actor) {
        String name = item.name().orElseThrow();
        switch (item.kind()) {
            case ENCRYPTION_KEY -> new AccountKeys(database).delete(item.target(), actor);
            case MEMBER -> new Members(database).distrust(item.space().orElseThrow(), name, actor);
            default -> accounts.distrust(name, item.kind() == OriginKind.ACCOUNT, actor);
        }
    }

    private static List<Effects.Row> lock(Connection connection, Optional<Set<Long>> numbers, Audit.Actor actor)
            throws SQLException {
        UUID account = actor.account().orElseThrow();
        Credentials.lockSession(connection, actor.session().orElseThrow());
        List<Effects.Row> rows = Sql.rows(connection, LOCK, Effects.Row::of, account, numbers.isEmpty(),
                connection.createArrayOf("bigint", numbers.orElse(Set.of()).toArray()));
        if (numbers.isPresent() && rows.size() < numbers.get().size()) {
            throw NOT_FOUND.because("an item no longer waits for your review; load the list again");
        }
        return rows;
    }

    private static void audit(Connection connection, Audit.Actor actor, String decision, List<Effects.Row> rows)
            throws SQLException {
        if (!rows.isEmpty()) {
            Audit.recordSuccess(connection, actor, "review", decision + " " + rows.size() + ": "
                    + String.join(", ", rows.stream().map(row -> row.kind().text()).distinct().toList()));
        }
    }

    private static Array array(Connection connection, List<Effects.Row> rows) throws SQLException {
        return connection.createArrayOf("bigint", rows.stream().map(Effects.Row::number).toArray());
    }
}
