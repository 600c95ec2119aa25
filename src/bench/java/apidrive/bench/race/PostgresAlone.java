package apidrive.bench.race;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.bench.client.Parallel;
import apidrive.bench.client.Payload;
import org.postgresql.PGStatement;

/**
 * Writes or reads the rows of a large file through JDBC, in copies of the node's tables in the node's database. No
 * byte is hashed, encrypted or sent over HTTP, so this is the limit of any design with these rows.
 */
final class PostgresAlone extends Load {
    private static final int CHUNK_BYTES = 64 * Payload.KIB;
    private static final int BATCH = 16;  // chunks in a transaction or query
    private static final int WRITERS = 2;
    private static final String CREATE = """
            CREATE SCHEMA IF NOT EXISTS alone;
            CREATE TABLE IF NOT EXISTS alone.chunk (LIKE apidrive.chunk INCLUDING ALL);
            CREATE TABLE IF NOT EXISTS alone.chunk_data (LIKE apidrive.chunk_data_0 INCLUDING ALL);
            CREATE TABLE IF NOT EXISTS alone.pin (
                LIKE apidrive.pin INCLUDING ALL, FOREIGN KEY (chunk) REFERENCES alone.chunk)""";
    private static final String INSERT_DATA =
            "INSERT INTO alone.chunk_data (id, expiry_partition, data) VALUES (?, 0, ?)";
    private static final String INSERT_CHUNKS = """
            WITH chunk AS (
                INSERT INTO alone.chunk (id, digest, size, expiry_partition, is_pinned, leased_until, stored_at)
                SELECT id, uuid_send(id) || uuid_send(id), 65536, 0, true, now(), now() FROM unnest(?) AS id
                RETURNING id)
            INSERT INTO alone.pin (pin, chunk) SELECT ?, id FROM chunk""";
    private static final String SELECT = """
            SELECT digest, data FROM alone.chunk JOIN alone.chunk_data USING (id, expiry_partition)
             WHERE id = ANY (?)""";

    private final ApiDrive node;
    private final boolean writes;
    private List<UUID[]> stored;

    /** Without {@code writes}, it reads. */
    PostgresAlone(String workload, ApiDrive node, Shape shape, boolean writes) {
        super(workload, node, shape);
        this.node = node;
        this.writes = writes;
    }

    @Override
    public void prepare() throws Exception {
        try (Connection connection = connect(); Statement statement = connection.createStatement()) {
            statement.execute(CREATE);
        }
        if (!writes) {
            try (Session session = new Session()) {
                stored = session.write();
            }
        }
    }

    @Override
    public Worker worker(int number) throws Exception {
        return new Session();
    }

    private Connection connect() throws IOException, SQLException {
        return ApiDrive.superuser(node.postgresFolder());
    }

    private final class Session implements Worker {
        private final List<Connection> connections = new ArrayList<>();

        Session() throws IOException, SQLException {
            while (connections.size() < WRITERS) {
                connections.add(connect());
            }
        }

        @Override
        public int exchange() throws Exception {
            if (writes) {
                write();
            } else {
                read();
            }
            return 1;
        }

        @Override
        public void close() throws SQLException {
            for (Connection connection : connections) {
                connection.close();
            }
        }

        /** Returns the ids of the chunks, in batches. */
        List<UUID[]> write() throws Exception {
            List<UUID[]> batches = Stream.generate(() -> Stream.generate(UUID::randomUUID).limit(BATCH)
                    .toArray(UUID[]::new)).limit(shape.bytes() / CHUNK_BYTES / BATCH).toList();
            UUID pin = UUID.randomUUID();
            Parallel.run(WRITERS, writer -> {
                byte[] data = new Payload(CHUNK_BYTES).block(0, 0);
                for (int batch = writer; batch < batches.size(); batch += WRITERS) {
                    insert(connections.get(writer), pin, batches.get(batch), data);
                }
            });
            return batches;
        }

        private void read() throws SQLException {
            Connection connection = connections.get(0);
            try (PreparedStatement select = connection.prepareStatement(SELECT)) {
                select.unwrap(PGStatement.class).setPrepareThreshold(-1);  // binary results from the first query on
                long bytes = 0;
                for (UUID[] ids : stored) {
                    select.setArray(1, connection.createArrayOf("uuid", ids));
                    try (ResultSet rows = select.executeQuery()) {
                        while (rows.next()) {
                            bytes += rows.getBytes("data").length;
                        }
                    }
                }
                if (bytes != shape.bytes()) {
                    throw new SQLException("only " + bytes + " bytes were read");
                }
            }
        }
    }

    private static void insert(Connection connection, UUID pin, UUID[] ids, byte[] data) throws SQLException {
        connection.setAutoCommit(false);
        try (PreparedStatement chunks = connection.prepareStatement(INSERT_CHUNKS);
             PreparedStatement bytes = connection.prepareStatement(INSERT_DATA)) {
            chunks.setArray(1, connection.createArrayOf("uuid", ids));
            chunks.setObject(2, pin);
            chunks.executeUpdate();
            for (UUID id : ids) {
                bytes.setObject(1, id);
                bytes.setBytes(2, data);
                bytes.addBatch();
            }
            bytes.executeBatch();
        }
        connection.commit();
    }
}
