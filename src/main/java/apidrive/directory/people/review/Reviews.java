package apidrive.directory.people.review;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.SIGN_IN_AGAIN;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.right.Caller;

/**
 * Lists what an account or credential has made since a date, and removes what a person chooses. People review their
 * own account, and administrators any. Methods throw FORBIDDEN unless the caller has
 * {@linkplain Caller#requireSignIn signed in}. Thread-safe.
 */
public final class Reviews {
    /** The most items in a page, and in one removal. */
    public static final int PAGE = 200;

    /** Follows accounts, credentials and providers to what these have made. */
    private static final String LIST = """
            WITH RECURSIVE made AS (
                SELECT number, kind, target FROM directory.origin, (SELECT ?::uuid, ?::uuid) AS asked (who, how)
                 WHERE (who IS NULL OR account = who) AND (how IS NULL OR credential = how) AND created_at >= ?
                 UNION
                SELECT next.number, next.kind, next.target
                  FROM made JOIN directory.origin AS next ON made.target IN (next.account, next.credential)
                 WHERE ? AND made.kind IN ('account', 'credential', 'provider') AND created_at >= ?)
            SELECT item.*
              FROM (SELECT number FROM made WHERE kind = ANY (?) AND number < ?
                     ORDER BY number DESC OFFSET 0) AS sorted,
                   LATERAL (%s AND number = sorted.number OFFSET 0) AS item
             ORDER BY sorted.number DESC LIMIT %d""".formatted(ReviewItem.SELECT, PAGE);
    private static final String FIND = ReviewItem.SELECT + "AND number = ? AND (? OR origin.account = ?::uuid)";
    /** A person who has this name, or else the last deleted one who has signed in or made a grant under it. */
    private static final String PERSON = """
            SELECT account FROM directory.account WHERE name = lower(?) AND NOT is_group
             UNION ALL
            (SELECT account FROM directory.audit WHERE actor = lower(?) AND account IS NOT NULL ORDER BY number DESC)
             UNION ALL
            (SELECT account FROM directory.origin WHERE actor = lower(?) AND account IS NOT NULL ORDER BY number DESC)
             LIMIT 1""";

    /**
     * What a review lists.
     *
     * @param account    a name; if empty, the caller's account, or for an administrator that of the credential
     * @param credential if present, only what was made with this credential
     * @param kinds      empty for all
     */
    public record Query(Optional<String> account, Optional<UUID> credential, Instant since, List<OriginKind> kinds) {
    }

    private final Database database;
    private final Removals removals;

    public Reviews(Database database, Removals removals) {
        this.database = database;
        this.removals = removals;
    }

    /**
     * Returns a page of the grants with a number below {@code before}, the newest first; each appears once for every
     * credential that has made or changed it. An administrator also gets those of the accounts that the reviewed one
     * has created or reset. Throws NOT_FOUND and MALFORMED.
     */
    public List<ReviewItem> page(Query query, long before, Caller caller) {
        UUID account = reviewed(query, caller.requireSignIn()).orElse(null);
        UUID reader = caller.account().orElse(null);
        List<OriginKind> kinds = query.kinds().isEmpty() ? List.of(OriginKind.values()) : query.kinds();
        return database.inTransactionByIndex(connection -> Sql.rows(connection, LIST, ReviewItem::of,
                account, query.credential().orElse(null), query.since(), caller.isAdministrator(), query.since(),
                Sql.array(connection, "text", kinds, OriginKind::text), before,
                caller.isAdministrator(), reader, reader));
    }

    /**
     * Removes grants, each in its own transaction. Skips those that are gone, or are in no review of the caller, so
     * a request can be repeated. Throws SIGN_IN_AGAIN, and MALFORMED for more than {@link #PAGE}.
     *
     * @return the reason for each grant whose removal was refused, by its number
     */
    public Map<Long, String> remove(List<Long> numbers, Caller caller) {
        UUID reader = caller.requireSignIn().account().orElse(null);
        if (numbers.size() > PAGE) {
            throw MALFORMED.because("send at most " + PAGE + " ids at a time");
        }
        Map<Long, String> refusals = new LinkedHashMap<>();
        for (long number : numbers) {
            try {
                database.first(FIND, ReviewItem::of, caller.isAdministrator(), reader, reader, number,
                        caller.isAdministrator(), reader).ifPresent(item -> removals.remove(item, caller));
            } catch (ProblemException e) {
                if (SIGN_IN_AGAIN.matches(e)) {
                    throw e;
                }
                refusals.put(number, e.detail());
            }
        }
        return refusals;
    }

    private Optional<UUID> reviewed(Query query, Caller caller) {
        if (!caller.isAdministrator()) {
            if (!query.account().orElse(caller.name()).equalsIgnoreCase(caller.name())) {
                throw FORBIDDEN.because("only an administrator can review another account");
            }
        } else if (query.account().isPresent() || query.credential().isPresent()) {
            return query.account().map(this::person);
        }
        return Optional.of(caller.account()
                .orElseThrow(() -> MALFORMED.because("name the account or the credential to review")));
    }

    private UUID person(String name) {
        return database.first(PERSON, Sql::uuid, name, name, name)
                .orElseThrow(() -> NOT_FOUND.because("there is no account '" + name + "'"));
    }
}
