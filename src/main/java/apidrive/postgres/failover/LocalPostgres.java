package apidrive.postgres.failover;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.job.Threads;
import apidrive.common.sql.Sql;
import apidrive.postgres.embedded.Passwords;
import apidrive.postgres.embedded.ReplicatedServer;
import apidrive.postgres.failover.rules.Confirmers;
import apidrive.postgres.failover.rules.LocalServer;
import apidrive.postgres.failover.rules.LocalServer.Unavailable;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.ServerAddress;
import org.postgresql.ds.PGSimpleDataSource;

/** Observes and changes this node's server of the directory, as its superuser. For one thread. */
final class LocalPostgres implements AutoCloseable {
    private static final int QUERY_SECONDS = 3;
    private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REPLAY_TIME = Duration.ofMillis(500);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final String CANNOT_CONNECT_NOW = "57P03";
    private static final String SOURCE = "primary_conninfo";
    private static final String STANDBY_NAMES = "synchronous_standby_names";
    private static final Pattern STANDBY_NAME = Pattern.compile("standby_\\w+");
    private static final String STATE = """
            SELECT pg_is_in_recovery(), current_setting('primary_conninfo'),
                   (SELECT pid FROM pg_stat_wal_receiver WHERE status = 'streaming'), %s,
                   current_setting('synchronous_standby_names')""".formatted(ReplicatedServer.HAS_REPLAYED_ALL);
    private static final String REPLAY =
            "SELECT pg_last_wal_receive_lsn() - '0/0', pg_last_wal_replay_lsn() - '0/0'";
    private static final String STANDBYS =
            "SELECT application_name, sync_priority > 0, replay_lsn - '0/0' FROM pg_stat_replication";
    private static final String POSITION = "SELECT pg_current_wal_flush_lsn() - '0/0'";

    private record State(boolean isStandby, String source, int receiver, boolean isIdle, String standbyNames) {
    }

    /** {@code received} is 0 if nothing has arrived since the start. */
    private record Replay(long received, long replayed) {
    }

    private record Sender(String name, boolean confirms, long position) {
    }

    private final ReplicatedServer server;
    private final UUID id;
    private final Session session = new Session(this::source);
    private String password = "";
    private int lastReceiver;
    private long lastReplayed = Long.MAX_VALUE;
    private boolean mayConfirmAlone;
    /** Whether a change of a setting has failed, and could still take effect. The server then counts as down. */
    private boolean isInDoubt;

    /** {@code id} is this node's as a voter. */
    LocalPostgres(ReplicatedServer server, UUID id) {
        this.server = server;
        this.id = id;
    }

    /** Returns the {@code application_name} of a voter's session on its own server. */
    static String supervisorName(UUID id) {
        return "apidrive-supervisor-" + id;
    }

    LocalServer observe(GroupRecord record) {
        password = record.passwords().get(Passwords.SUPERUSER);
        if (isInDoubt || !server.isRunning() || !server.hasData()) {
            return server.hasData() ? Unavailable.DOWN : Unavailable.MISSING;
        }
        try {
            session.connection().setNetworkTimeout(Runnable::run, QUERY_SECONDS * 1000);
            State state = state();
            return state.isStandby() ? asStandby(state, record) : asPrimary(state, record.roster());
        } catch (SQLException e) {
            return CANNOT_CONNECT_NOW.equals(e.getSQLState()) ? Unavailable.STARTING : Unavailable.SILENT;
        }
    }

    void restart() throws IOException {
        session.close();
        server.restart();
        lastReplayed = Long.MAX_VALUE;
        isInDoubt = false;
        mayConfirmAlone = false;
    }

    void follow(GroupRecord record) throws SQLException, IOException {
        server.trust(record.roster().primary().address().certificate());
        set(SOURCE, sourceOf(record));
    }

    /** A standby that has received half a record cannot tell that it has replayed the others, until it restarts. */
    void detach() throws SQLException, IOException {
        if (!state().source().isEmpty()) {
            set(SOURCE, "");
        }
        session.close();  // a new session proves that the server has told all its processes of the change
        if (!Threads.await(REPLAY_TIME, POLL_INTERVAL, () -> finalPosition(state()).isPresent()) && state().isIdle()) {
            restart();
        }
    }

    void promote(Roster roster) throws SQLException, IOException {
        setConfirmers(roster);
        session.one("SELECT pg_promote(false)", _ -> true);
        require(() -> !state().isStandby(), "the promotion");
    }

    void setConfirmers(Roster roster) throws SQLException, IOException {
        Confirmers wanted = roster.confirmers();
        String names = wanted.standbys().stream().map(standby -> roster.server(standby).orElseThrow())
                .map(standby -> standby.standbyName(roster.epoch())).collect(Collectors.joining(", "));
        mayConfirmAlone |= wanted.isAlone();
        set(STANDBY_NAMES, wanted.isAlone() ? "" : names.isEmpty() ? ReplicatedServer.NO_STANDBY
                : "ANY 1 (" + names + ")");
        if (mayConfirmAlone && !wanted.isAlone()) {
            // Commits wait only when the checkpointer has read the setting, which it does between two checkpoints.
            session.close();
            checkpoint();
            checkpoint();
            mayConfirmAlone = false;
        }
    }

    void checkpoint() throws SQLException {
        Sql.run(patient(), "CHECKPOINT");
    }

    @Override
    public void close() {
        session.close();
    }

    private LocalServer asStandby(State state, GroupRecord record) throws SQLException {
        long replayed = replay().replayed();
        boolean isStreaming = state.receiver() != 0 && state.receiver() == lastReceiver || replayed > lastReplayed;
        lastReceiver = state.receiver();
        lastReplayed = replayed;
        return new LocalServer.Standby(state.source().equals(sourceOf(record)), isStreaming, finalPosition(state));
    }

    private LocalServer asPrimary(State state, Roster roster) throws SQLException {
        Map<String, UUID> ids = roster.servers().stream()
                .collect(Collectors.toMap(standby -> standby.standbyName(roster.epoch()), Server::id));
        List<Sender> senders = Sql.rows(session.connection(), STANDBYS,
                row -> new Sender(row.getString(1), row.getBoolean(2), row.getLong(3)));
        Set<UUID> confirming = Stream.concat(
                STANDBY_NAME.matcher(state.standbyNames()).results().map(MatchResult::group),
                senders.stream().filter(Sender::confirms).map(Sender::name))
                .map(name -> ids.getOrDefault(name, UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))))
                .collect(Collectors.toSet());
        return new LocalServer.Primary(new Confirmers(mayConfirmAlone, confirming),
                session.one(POSITION, row -> row.getLong(1)),
                senders.stream().filter(sender -> ids.containsKey(sender.name()))
                        .collect(Collectors.toMap(sender -> ids.get(sender.name()), Sender::position, Math::max)));
    }

    private OptionalLong finalPosition(State state) throws SQLException {
        if (!state.source().isEmpty() || !state.isIdle()) {
            return OptionalLong.empty();
        }
        Replay replay = replay();
        return replay.replayed() >= replay.received() ? OptionalLong.of(replay.replayed()) : OptionalLong.empty();
    }

    private State state() throws SQLException {
        return session.one(STATE, row ->
                new State(row.getBoolean(1), row.getString(2), row.getInt(3), row.getBoolean(4), row.getString(5)));
    }

    private Replay replay() throws SQLException {
        return session.one(REPLAY, row -> new Replay(row.getLong(1), row.getLong(2)));
    }

    /** Returns a connection string of libpq. None of its values can contain a space or a quote. */
    private String sourceOf(GroupRecord record) {
        ServerAddress primary = record.roster().primary().address();
        String name = record.roster().server(id).map(own -> own.standbyName(record.roster().epoch())).orElse("");
        return "host=" + primary.host().replaceAll("[\\[\\]]", "") + " port=" + primary.port() + " user="
                + Passwords.REPLICATION + " password=" + record.passwords().get(Passwords.REPLICATION)
                + " sslmode=verify-ca sslrootcert=" + ReplicatedServer.PRIMARY_CERTIFICATE
                + " connect_timeout=5 application_name=" + name;
    }

    /** Returns when this session has the new value. ALTER SYSTEM takes no parameters. */
    private void set(String setting, String value) throws SQLException, IOException {
        isInDoubt = true;
        Sql.run(patient(), "ALTER SYSTEM SET " + setting + " = '" + value.replace("'", "''") + "'");
        session.one("SELECT pg_reload_conf()", _ -> true);
        require(() -> session.one("SELECT current_setting(?)", row -> row.getString(1), setting).equals(value),
                "the change of " + setting);
        isInDoubt = false;
    }

    /** Returns the connection for a statement that waits for the disk. */
    private Connection patient() throws SQLException {
        Connection connection = session.connection();
        connection.setNetworkTimeout(Runnable::run, (int) ACTION_TIMEOUT.toMillis());
        return connection;
    }

    private static void require(Threads.Condition<SQLException> done, String what) throws SQLException, IOException {
        if (!Threads.await(ACTION_TIMEOUT, POLL_INTERVAL, done)) {
            throw new IOException(what + " has not ended after " + ACTION_TIMEOUT.toSeconds() + " seconds");
        }
    }

    private PGSimpleDataSource source() {
        PGSimpleDataSource source = server.superuser(password);
        source.setApplicationName(supervisorName(id));
        source.setSocketTimeout(QUERY_SECONDS);
        return source;
    }
}
