package apidrive.directory.people.credential;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.account.Accounts;

/** The devices, keys and sessions that use an account, and the remote wipe of devices. Thread-safe. */
public record Clients(Database database) {
    private static final int MAX_LISTED = 2_000;  // more than the credentials and sessions that an account can have

    private static final String LIST = """
            SELECT id, CASE WHEN is_device THEN 'device' ELSE kind END, name, NULL, created_at, used_at
              FROM directory.credential
             WHERE account = ? AND kind NOT IN ('password', 'link') AND (ends_at IS NULL OR ends_at > now())
             UNION ALL
            SELECT id, 'session', user_agent, host(client), created_at, used_at
              FROM directory.session WHERE account = ? AND file IS NULL AND LEAST(ends_at, used_at + max_idle) > now()
             UNION ALL
            SELECT id, 'wipe', name, NULL, created_at, used_at FROM directory.device_wipe WHERE account = ?
             ORDER BY used_at DESC NULLS LAST, id LIMIT ?""";
    private static final String DELETE = """
            WITH given AS (SELECT ?::uuid AS id, ?::uuid AS account),
                 credential AS (DELETE FROM directory.credential WHERE (id, account) IN (TABLE given)
                                   AND kind NOT IN ('password', 'link') RETURNING kind, name),
                 session AS (DELETE FROM directory.session WHERE (id, account) IN (TABLE given)
                             RETURNING 'session', host(client)),
                 wipe AS (DELETE FROM directory.device_wipe WHERE (id, account) IN (TABLE given)
                          RETURNING 'wipe', name)
            TABLE credential UNION ALL TABLE session UNION ALL TABLE wipe""";
    private static final String BEGIN_WIPE = """
            WITH device AS (DELETE FROM directory.credential WHERE id = ? AND account = ? AND is_device RETURNING *)
            INSERT INTO directory.device_wipe (id, account, name, hash, used_at)
            SELECT gen_random_uuid(), account, name, hash, used_at FROM device RETURNING name""";
    private static final String FIND_WIPE = "SELECT FROM directory.device_wipe WHERE hash = ?";
    private static final String FINISH_WIPE = """
            DELETE FROM directory.device_wipe AS wipe WHERE hash = ?
            RETURNING concat_ws(' ', (SELECT name FROM directory.account WHERE account = wipe.account), name)""";
    private static final String DELETE_OLD_WIPES =
            "DELETE FROM directory.device_wipe WHERE created_at < directory.guarded(now()) - interval '1 year'";

    /**
     * A device, key or session.
     *
     * @param kind    device, session, a {@link Credential.Kind#text}, or wipe: a device that has yet to be erased
     * @param name    for a session, its User-Agent
     * @param address from which a session has signed in
     * @param usedAt  last use, to the minute; empty if never used
     */
    public record Client(UUID id, String kind, String name, Optional<String> address, Instant createdAt,
            Optional<Instant> usedAt) {
    }

    /** Returns the clients of an account, also of a disabled one, the most recently used first. Throws NOT_FOUND. */
    public List<Client> list(String account) {
        UUID id = new Accounts(database).get(account).id();
        return database.rows(LIST, row -> new Client(row.getObject(1, UUID.class), row.getString(2), row.getString(3),
                Optional.ofNullable(row.getString(4)), Instants.instant(row, "created_at"),
                Instants.nullable(row, "used_at")), id, id, id, MAX_LISTED);
    }

    /** Ends the access of one client, or cancels its wipe. Throws NOT_FOUND. */
    public void remove(String account, UUID id, Audit.Actor actor) {
        database.run(connection -> {
            Account owner = Accounts.get(connection, account);
            Map.Entry<String, String> removed = Sql.first(connection, DELETE,
                    row -> Map.entry(row.getString(1), row.getString(2)), id, owner.id())
                    .orElseThrow(() -> NOT_FOUND.because(owner.name() + " has no device, key or session " + id));
            Audit.add(connection, actor, "revoke-" + removed.getKey(), owner.name() + " " + removed.getValue(),
                    Audit.DONE);
        });
    }

    /** Ends the app password of a device, and asks its app to erase the account's files. Throws NOT_FOUND. */
    public void beginWipe(String account, UUID id, Audit.Actor actor) {
        database.run(connection -> {
            Account owner = Accounts.get(connection, account);
            String device = Sql.first(connection, BEGIN_WIPE, row -> row.getString(1), id, owner.id())
                    .orElseThrow(() -> NOT_FOUND.because(owner.name() + " has no device " + id));
            Audit.add(connection, actor, "erase-device", owner.name() + " " + device, "begun");
        });
    }

    /** Whether the device that had an app password with this hash must erase its files. */
    public boolean needsWipe(String hash) {
        return database.first(FIND_WIPE, _ -> true, hash).isPresent();
    }

    /** Records that the device at this address has erased its files; returns false if it was not asked to. */
    public boolean finishWipe(String hash, String address) {
        return database.inTransaction(connection -> {
            Optional<String> device = Sql.first(connection, FINISH_WIPE, row -> row.getString(1), hash);
            if (device.isPresent()) {
                Audit.add(connection, new Audit.Actor("sync app", address), "erase-device", device.get(), Audit.DONE);
            }
            return device.isPresent();
        });
    }

    void deleteOldWipes() {
        database.update(DELETE_OLD_WIPES);
    }
}
