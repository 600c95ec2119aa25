package apidrive.directory.people.imported;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.people.credential.ImportedPasswords;

/**
 * Stores and ends the app passwords of one Nextcloud. A device that was disconnected here never returns. Thread-safe.
 *
 * @param instance the instanceid of the Nextcloud
 */
public record ImportedDevices(ImportedPasswords passwords, String instance) {
    /** For each person; leaves room for new ones among the 200 credentials of an account. */
    public static final int MAX = 150;

    private static final String INSERT = """
            INSERT INTO directory.credential (id, account, kind, is_device, name, hash, administers, used_at, ends_at)
            VALUES (?, ?, 'app-password', true, ?, ?, false, ?::timestamptz, ?::timestamptz)
                ON CONFLICT (id) DO NOTHING""";
    private static final String DELETE =
            "DELETE FROM directory.credential WHERE id = ? AND account = ? RETURNING name";
    private static final String UPDATE = "UPDATE directory.imported_account SET devices = ? WHERE account = ?";

    /** An app password with its SHA-512 in hexadecimal digits. The constructor throws MALFORMED. */
    public record Device(String name, String hash, Optional<Instant> usedAt, Optional<Instant> endsAt) {
        public Device {
            name = Account.label(name);
            if (!isHash(hash)) {
                throw MALFORMED.because("the hash of an app password has 128 hexadecimal digits");
            }
        }

        public static boolean isHash(String text) {
            return text.matches("[0-9a-f]{128}");
        }

        /** The id of its credential. */
        public UUID id() {
            return ImportedPasswords.idOf(hash);
        }
    }

    /**
     * Adds the devices of a person that are new, and ends the imported ones that are not listed. A locked account gets
     * none. Throws NOT_FOUND and MALFORMED.
     *
     * @param secret the secret of the Nextcloud, which is part of each hash
     */
    public void replace(String uid, List<Device> devices, String secret, Audit.Actor actor) {
        if (devices.size() > MAX) {
            throw MALFORMED.because("an import brings at most " + MAX + " devices of a person");
        }
        passwords.database().run(connection -> {
            ImportedRow last = ImportedRow.lockPerson(connection, instance, uid);
            Set<UUID> known = new LinkedHashSet<>(last.devices());
            for (UUID id : last.devices()) {
                if (devices.stream().map(Device::id).noneMatch(id::equals)
                        && delete(connection, last.account(), id, actor)) {
                    known.remove(id);
                }
            }
            for (Device device : devices) {
                if (known.add(device.id()) && !last.isBarred()) {
                    insert(connection, last.account(), device, actor);
                }
            }
            if (!devices.isEmpty()) {
                passwords.storeSecret(connection, instance, secret);
            }
            Sql.run(connection, UPDATE, Sql.array(connection, "uuid", known, id -> id), last.account().id());
        });
    }

    private static void insert(Connection connection, Account account, Device device, Audit.Actor actor)
            throws SQLException {
        if (Sql.run(connection, INSERT, device.id(), account.id(), device.name(), device.hash(),
                device.usedAt().orElse(null), device.endsAt().orElse(null)) > 0) {
            Origins.record(connection, Origins.Target.of(OriginKind.CREDENTIAL, device.id()), actor);
            Audit.recordSuccess(connection, actor, "import-device", account.name() + " " + device.name());
        }
    }

    private static boolean delete(Connection connection, Account account, UUID id, Audit.Actor actor)
            throws SQLException {
        Optional<String> name = Sql.first(connection, DELETE, row -> row.getString(1), id, account.id());
        if (name.isPresent()) {
            Audit.recordSuccess(connection, actor, "revoke-app-password", account.name() + " " + name.get());
        }
        return name.isPresent();
    }
}
