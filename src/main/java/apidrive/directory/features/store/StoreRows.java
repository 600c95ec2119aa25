package apidrive.directory.features.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.text.UpperCase;
import apidrive.common.wire.Format;

/** Reads rows of {@code store}. The calling method owns the transaction. */
public final class StoreRows {
    /** The columns that {@link #store} reads. */
    static final String COLUMNS = """
            store, kind, settings::text, store.space, name, zone, is_draining, capacity, used, failing_since, error,
            recheck""";
    /** Finds the object store of the drive, unless its files are moving back. */
    static final String OBJECT_STORE_IN_USE =
            "SELECT FROM directory.store WHERE kind = 'object_store' AND NOT is_draining";

    private static final String SELECT = "SELECT " + COLUMNS + " FROM directory.store";
    private static final String VISIBLE = """
            WITH RECURSIVE around (space) AS (
                SELECT ?::integer UNION SELECT mount.space FROM around, directory.restriction(around.space) AS mount)
            %s WHERE space IN (TABLE around) OR space IS NULL ORDER BY name, store""".formatted(SELECT);

    private StoreRows() {
    }

    static Optional<Store> find(Connection connection, UUID id) throws SQLException {
        return Sql.first(connection, SELECT + " WHERE store = ?", StoreRows::store, id);
    }

    /** Returns the object store of the drive, also while it is being removed. */
    static Optional<Store> objectStore(Connection connection) throws SQLException {
        return Sql.first(connection, SELECT + " WHERE kind = 'object_store'", StoreRows::store);
    }

    /** Returns the stores of a space, or the shared ones; never servers. */
    public static List<Store> ownedBy(Connection connection, Optional<Integer> space) throws SQLException {
        return Sql.rows(connection, SELECT + " WHERE COALESCE(space, 0) = ? AND kind <> 'server' ORDER BY name",
                StoreRows::store, space.orElse(0));
    }

    /** Returns the stores of a space and of the groups around a restricted folder, the shared ones and the servers. */
    static List<Store> visibleTo(Connection connection, int space) throws SQLException {
        return Sql.rows(connection, VISIBLE, StoreRows::store, space);
    }

    static List<Store> usableBy(Connection connection, int space, Location location) throws SQLException {
        return visibleTo(connection, space).stream()
                .filter(store -> store.isUsable() && location.includes(store.address().kind())).toList();
    }

    static List<Store> all(Connection connection) throws SQLException {
        return Sql.rows(connection, SELECT, StoreRows::store);
    }

    static Map<String, String> map(String json) {
        Map<String, String> values = new HashMap<>();
        Format.parseJson(json).members().forEach((name, value) -> values.put(name, value.toString()));
        return Map.copyOf(values);
    }

    /** Reads {@link #COLUMNS} from the first columns. */
    static Store store(ResultSet row) throws SQLException {
        StoreAddress address = new StoreAddress(row.getObject("store", UUID.class),
                StoreKind.parse(row.getString("kind")).orElseThrow(), map(row.getString("settings")));
        StoreUsage usage =
                new StoreUsage(Optional.ofNullable(row.getObject("capacity", Long.class)), row.getLong("used"));
        Optional<Store.Failure> failure = row.getString("error") == null ? Optional.empty()
                : Optional.of(new Store.Failure(Instants.instant(row, "failing_since"), row.getString("error")));
        return new Store(address, Optional.ofNullable(row.getObject("space", Integer.class)), row.getString("name"),
                row.getString("zone"), row.getBoolean("is_draining"), usage, failure,
                Store.Recheck.valueOf(UpperCase.of(row.getString("recheck"))));
    }
}
