package apidrive.directory.features.mount;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.log.Fold;

/** The mounts of one person and of their groups, as they were at one moment. Not thread-safe. */
public final class Mounts {
    /** Twice what one space can give to one person. Later shares are left out, so they cannot displace any. */
    public static final int MAX_SHARES = 10_000;
    private static final String FIND = "SELECT * FROM directory.find_mounts(?::uuid, ?::uuid, ?::uuid, ?)";

    private final Caller caller;
    private final List<MountRow> rows = new ArrayList<>();
    private final List<MountTarget> withoutMount = new ArrayList<>();
    private final Set<String> spacesBehind = new HashSet<>();
    private MountTarget own;

    private Mounts(Database database, Caller caller) {
        this.caller = caller;
        database.autocommit(connection -> {
            rows.clear();
            withoutMount.clear();
            Sql.each(connection, FIND, this::add, caller.account().orElseThrow(), caller.credential().orElse(null),
                    caller.session().orElse(null), MAX_SHARES);
            return null;
        });
        if (own == null) {
            throw UNAUTHENTICATED.because("your access has ended; sign in again");
        }
    }

    /**
     * Reads the mounts of a caller with an account, after bringing them up to date. Throws UNAUTHENTICATED if the
     * caller's access has just ended, and BUSY if a mount has just lost its place: an app would take a missing mount
     * for a deleted one.
     */
    public static Mounts of(Database database, Caller caller) {
        Mounts first = new Mounts(database, caller);
        if (!new MountUpkeep(database, first.own.space()).run(first.rows, first.withoutMount)) {
            return first;
        }
        Mounts second = new Mounts(database, caller);
        if (second.rows.stream().anyMatch(MountRow::needsPlace)) {
            throw BUSY.because("a folder with a group or share in it has just been deleted; ask again");
        }
        return second;
    }

    /** Reads the mounts like {@link #of}, with totals that include all changes that were committed before the call. */
    public static Mounts current(Database database, Caller caller) {
        Mounts first = of(database, caller);
        if (first.spacesBehind.isEmpty()) {
            return first;
        }
        boolean isCurrent = first.catchUp(database);
        Mounts second = of(database, caller);
        if (isCurrent) {
            second.spacesBehind.clear();  // what has changed since then may be missing
        } else {
            second.spacesBehind.addAll(first.spacesBehind);
        }
        return second;
    }

    /** False if the totals may lack changes that were committed before {@link #current} was called. */
    public boolean isCurrent() {
        return spacesBehind.isEmpty();
    }

    /** The person's own space. */
    public MountTarget own() {
        return own;
    }

    /** Returns the mounts in the order of their ids. One that was declined is left out once its access has ended. */
    public List<Mount> all() {
        return rows.stream().filter(row -> row.target().isPresent() || !row.isDeclined())
                .map(row -> row.toMount(!caller.limit().isLimited())).toList();
    }

    /** Folds the spaces that are behind, the person's own and its groups first. Returns whether all are current. */
    private boolean catchUp(Database database) {
        List<String> near = Stream.concat(Stream.of(own), rows.stream().flatMap(row -> row.target().stream()))
                .filter(target -> target.kind() != MountTarget.Kind.SHARE).map(MountTarget::space)
                .filter(spacesBehind::contains).toList();
        List<String> foreign = spacesBehind.stream().filter(space -> !near.contains(space)).toList();
        return near.stream().allMatch(space -> Fold.catchUp(database, space))
                && Fold.catchUpBriefly(database, foreign);
    }

    private void add(ResultSet result) throws SQLException {
        Optional<MountTarget> target = MountRow.readTarget(result);
        Optional<MountRow> row = MountRow.read(result, target);
        if (row.isPresent()) {
            rows.add(row.get());
        } else if (target.orElseThrow().kind() == MountTarget.Kind.OWN) {
            own = target.get();
        } else {
            withoutMount.add(target.get());
        }
        boolean isListed = !result.getBoolean("is_encrypted") && row.filter(MountRow::isDeclined).isEmpty();
        if (isListed && result.getBoolean("is_behind")) {
            spacesBehind.add(result.getString("space_name"));
        }
    }
}
