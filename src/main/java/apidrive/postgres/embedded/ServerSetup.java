package apidrive.postgres.embedded;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.config.SecretFile;
import apidrive.common.os.OperatingSystem;
import org.postgresql.ds.PGSimpleDataSource;

/** The files, port and options with which an embedded PostgreSQL starts. */
final class ServerSetup {
    static final String LOCAL_HOST = "127.0.0.1";
    private static final String LOCAL_CLIENTS = "host all all 127.0.0.1/32 scram-sha-256\n";
    /** The superuser cannot connect from another machine. */
    private static final String REMOTE_CLIENTS = """
            hostssl apidrive apidrive,apidrive_owner,apidrive_reader all scram-sha-256
            hostssl replication,postgres apidrive_replication all scram-sha-256
            """;
    /** The function {@code directory.database_history} reads {@code apidrive.is_embedded}. */
    private static final String SETTINGS = "-c fsync=on -c synchronous_commit=on -c full_page_writes=on "
            + "-c unix_socket_directories= -c timezone=UTC -c apidrive.is_embedded=on "
            + "-c io_method=sync";  // reads by key gain nothing from three more processes
    /** The keepalives end the sessions of a machine that has died within a minute, not after two hours. */
    private static final String EXPOSED_SETTINGS = "-c ssl=on -c ssl_min_protocol_version=TLSv1.3 "
            + "-c tcp_keepalives_idle=30 -c tcp_keepalives_interval=10 -c tcp_keepalives_count=3";
    /** The data may move to other machines, which may lack this one's locale, or sort differently in it. */
    private static final List<String> LOCALE = List.of("--locale=C", "--lc-ctype=" + Platform.CURRENT.unicodeLocale());
    /** pg_ctl passes the options through a shell. That of Windows has no single quotes, and expands no *. */
    private static final String QUOTE = OperatingSystem.isWindows() ? "" : "'";
    private static final int PORT_ATTEMPTS = 100;

    private final ServerPlan plan;
    private final Path data;

    ServerSetup(ServerPlan plan) {
        this.plan = plan;
        this.data = DataFolder.of(plan.folder());
    }

    /** Returns the superuser's connections to a server on this machine. */
    static PGSimpleDataSource superuser(int port, String database, String password) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setServerNames(new String[] {LOCAL_HOST});
        source.setPortNumbers(new int[] {port});
        source.setDatabaseName(database);
        source.setUser(Passwords.SUPERUSER);
        source.setPassword(password);
        source.setSslMode("disable");
        return source;
    }

    /** Creates the data folder at the first start. Throws if it has files, but is incomplete. */
    void create(PostgresPrograms programs, String password) throws IOException {
        if (!DataFolder.exists(plan.folder())) {
            initialize(programs, password);
        } else if (!Files.exists(data.resolve("PG_VERSION"))) {
            throw new IOException(data + " has data, but no file PG_VERSION. If only that file is lost, write "
                    + DataFolder.MAJOR + " into it; otherwise restore a backup into a new folder");
        }
    }

    /** Writes who may connect. */
    void writeAccess() throws IOException {
        writeIfChanged("pg_hba.conf", LOCAL_CLIENTS + (plan.exposure().isPresent() ? REMOTE_CLIENTS : ""));
        if (plan.exposure().isPresent()) {
            writeIfChanged("server.crt", plan.exposure().get().certificate());
            writeIfChanged("server.key", plan.exposure().get().key());
        }
    }

    /** Returns the first free port of the plan; throws if all are in use. */
    int choosePort() throws IOException {
        return choosePort(ports());
    }

    /** Returns {@code last} if it is still free, and else another port of the plan. */
    int choosePort(int last) throws IOException {
        return choosePort(Stream.concat(Stream.of(last), ports().stream()).toList());
    }

    private List<Integer> ports() {
        return plan.exposure().map(ServerPlan.Exposure::ports).orElse(List.of(0));
    }

    @SuppressWarnings("AddressSelection")  // LOCAL_HOST is an IP address
    private int choosePort(List<Integer> ports) throws IOException {
        String address = plan.exposure().map(ServerPlan.Exposure::address).orElse(LOCAL_HOST);
        for (int port : withRetries(ports)) {
            try (ServerSocket socket =
                    new ServerSocket(port, 1, address.equals("*") ? null : InetAddress.getByName(address))) {
                InetAddress local = InetAddress.getByName(LOCAL_HOST);  // the server listens there too
                if (!socket.getInetAddress().isAnyLocalAddress() && !socket.getInetAddress().equals(local)) {
                    new ServerSocket(socket.getLocalPort(), 1, local).close();
                }
                return socket.getLocalPort();
            } catch (BindException _) {
                continue;
            }
        }
        throw new IOException("the port " + ports.get(0) + " of " + address + " cannot be opened");
    }

    /** For the port 0, the system can choose one that is free at the address, but taken on loopback. */
    private static List<Integer> withRetries(List<Integer> ports) {
        return ports.stream().flatMap(port -> Collections.nCopies(port == 0 ? PORT_ATTEMPTS : 1, port).stream())
                .toList();
    }

    /** Returns the options of {@code postgres}, which no file and no {@code ALTER SYSTEM} can override. */
    String options(int port) {
        String addresses = plan.exposure().map(ServerPlan.Exposure::address).filter(other -> !other.equals(LOCAL_HOST))
                .map(other -> other.equals("*") ? other : LOCAL_HOST + "," + other).orElse(LOCAL_HOST);
        return SETTINGS + " -p " + port + " -c listen_addresses=" + QUOTE + addresses + QUOTE
                + " -c max_connections=" + plan.connections()
                + (plan.exposure().isPresent() ? " " + EXPOSED_SETTINGS : "");
    }

    private void initialize(PostgresPrograms programs, String password) throws IOException {
        Path passwordFile = Files.createTempFile(plan.folder(), "initdb", null);
        try {
            Files.writeString(passwordFile, password);
            List<String> options = new ArrayList<>(List.of("--pgdata=" + data, "--encoding=UTF-8",
                    "--username=" + Passwords.SUPERUSER, "--auth=scram-sha-256", "--pwfile=" + passwordFile,
                    "--wal-segsize=" + segmentMib()));
            options.addAll(LOCALE);
            if (!plan.isSmall()) {
                options.add("--no-data-checksums");  // chunks have hashes; checksums would make reads write WAL
            }
            programs.run("initdb", options.toArray(String[]::new));
        } finally {
            Files.delete(passwordFile);
        }
    }

    /** A server must start on a full disk too. */
    void writeIfChanged(String name, String text) throws IOException {
        Path file = data.resolve(name);
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            SecretFile.replace(file, text.lines().toList());
        }
    }

    private int segmentMib() {
        return plan.isSmall() ? ServerSizes.DIRECTORY_SEGMENT : ServerSizes.CHUNK_SEGMENT;
    }
}
