package apidrive.bench.contender;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.util.UUID;

import apidrive.bench.Lazy;
import apidrive.bench.client.RandomBlock;
import com.zaxxer.hikari.HikariDataSource;

/** The baseline for writes: inserts blocks into a plain table through JDBC. */
public final class BareInsert implements Contender {
    private static final String CREATE_TABLE =
            "CREATE TABLE IF NOT EXISTS bare (id uuid PRIMARY KEY, data bytea NOT NULL)";
    private static final String SET_STORAGE = "ALTER TABLE bare ALTER COLUMN data SET STORAGE EXTERNAL";
    private static final String INSERT = "INSERT INTO bare (id, data) VALUES (?, ?)";

    private final Lazy<HikariDataSource> pool;
    private final int clients;
    private final int rows;

    /** Each transaction inserts {@code rows} rows as one batch. */
    public BareInsert(Lazy<HikariDataSource> pool, int clients, int rows) {
        this.pool = pool;
        this.clients = clients;
        this.rows = rows;
    }

    @Override
    public String name() {
        return "bare JDBC insert, " + rows + (rows == 1 ? " row" : " rows") + " per transaction";
    }

    @Override
    public int clients() {
        return clients;
    }

    @Override
    public void prepare() throws Exception {
        try (Connection connection = pool.get().getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(CREATE_TABLE);
            statement.execute(SET_STORAGE);
        }
    }

    @Override
    public Worker worker(int number) throws Exception {
        HikariDataSource connections = pool.get();
        RandomBlock[] blocks = new RandomBlock[rows];
        for (int i = 0; i < rows; i++) {
            blocks[i] = new RandomBlock();
        }
        return () -> {
            try (Connection connection = connections.getConnection()) {
                connection.setAutoCommit(false);
                try (PreparedStatement statement = connection.prepareStatement(INSERT)) {
                    for (RandomBlock block : blocks) {
                        statement.setObject(1, UUID.randomUUID());
                        statement.setBytes(2, block.next());
                        statement.addBatch();
                    }
                    statement.executeBatch();
                }
                connection.commit();
            }
            return rows;
        };
    }

    @Override
    public void cleanUp() throws Exception {
        try (Connection connection = pool.get().getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("TRUNCATE bare");
        }
    }
}
