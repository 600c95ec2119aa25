package apidrive.postgres.failover;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.postgres.embedded.Passwords;
import apidrive.postgres.embedded.ReaderRole;
import apidrive.postgres.embedded.ReplicatedServer;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the passwords of the record to one server. The primary sets the next ones, and only then makes them the
 * record's present ones; so every session of a node that has switched begins after the change. Standbys get them by
 * replication. Each server then ends its own older sessions, because a standby can be read too. A login shows whether
 * the server has the passwords, so a change survives a crash or a failover. Each new primary sets the password
 * of the {@link ReaderRole}. For one thread.
 */
final class PasswordChange {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordChange.class);
    /** A node reads the record within a second, and gives its running transactions two more. */
    private static final Duration SWITCH_TIME = Duration.ofSeconds(5);
    private static final int TIMEOUT_SECONDS = 3;
    /** The supervisor must never wait for a standby. If a failover loses the change, the next primary repeats it. */
    private static final String NO_WAIT = "SET LOCAL synchronous_commit = local";
    /** Needs a transaction: its warning about a session that has just ended would count as that of a commit. */
    private static final String END_SESSIONS =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ANY (?) AND backend_start <= ?";

    private final ReplicatedServer server;
    private Optional<Map<String, String>> known = Optional.empty();
    private Optional<Map<String, String>> ofReader = Optional.empty();  // from which this primary has derived one
    private boolean isChanging;
    private Optional<Instant> changedAt = Optional.empty();  // by the server's clock; empty without older sessions
    private long switchBeginNanos;

    PasswordChange(ReplicatedServer server) {
        this.server = server;
    }

    /** Does what is left to do, which mostly needs no statement. Returns the record to propose, if there is one. */
    Optional<GroupRecord> step(GroupRecord record, boolean isPrimary) throws SQLException {
        Optional<Map<String, String>> next = record.nextPasswords().filter(_ -> isPrimary);
        Map<String, String> wanted = next.orElse(record.passwords());
        if (isPrimary && !ofReader.equals(Optional.of(wanted))) {
            superuser(wanted).run(connection -> {
                Sql.run(connection, NO_WAIT);
                ReaderRole.create(connection, wanted.get(Passwords.RUNNER));
            });
        }
        ofReader = Optional.of(wanted).filter(_ -> isPrimary);
        if (next.isPresent() || !known.equals(Optional.of(wanted))) {
            bringUpToDate(wanted, isPrimary);
        } else if (changedAt.isPresent() && System.nanoTime() - switchBeginNanos > SWITCH_TIME.toNanos()) {
            String[] roles =
                    Stream.concat(Passwords.REMOTE_ROLES.stream(), Stream.of(ReaderRole.NAME)).toArray(String[]::new);
            superuser(wanted).run(connection -> Sql.run(connection, END_SESSIONS, roles, changedAt.get()));
            changedAt = Optional.empty();
            known = Optional.empty();  // one of those sessions may have changed the password of its role
            LOG.info("this node's server of the directory has new passwords, and has ended all older sessions");
        }
        return next.map(passwords -> new GroupRecord(record.roster(), passwords));
    }

    private void bringUpToDate(Map<String, String> passwords, boolean isPrimary) throws SQLException {
        boolean isRefused = false;
        for (String role : Passwords.REMOTE_ROLES) {
            isRefused = isRefused || Passwords.isRefused(login(role, passwords));
        }
        isChanging |= isRefused || known.filter(old -> !old.equals(passwords)).isPresent();
        if (isRefused && !isPrimary) {
            return;
        }
        if (isRefused) {
            superuser(passwords).run(connection -> {
                Sql.run(connection, NO_WAIT);
                Passwords.apply(connection, Passwords.REMOTE_ROLES, passwords);
            });
        }
        if (isChanging) {
            changedAt = superuser(passwords).first("SELECT clock_timestamp()", row -> Instants.instant(row, 1));
        }
        known = Optional.of(passwords);
        isChanging = false;
        switchBeginNanos = System.nanoTime();
    }

    private Database superuser(Map<String, String> passwords) {
        return new Database(login(Passwords.SUPERUSER, passwords));
    }

    private PGSimpleDataSource login(String role, Map<String, String> passwords) {
        PGSimpleDataSource source = server.superuser(passwords.get(role));
        source.setUser(role);
        source.setSocketTimeout(TIMEOUT_SECONDS);
        return source;
    }
}
