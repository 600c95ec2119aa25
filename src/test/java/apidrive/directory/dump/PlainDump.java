package apidrive.directory.dump;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.zip.ZipInputStream;

import apidrive.testing.TestDatabase;

/** Reads a dump of the directory as an administrator can, who has the key of the network. */
public final class PlainDump {
    private PlainDump() {
    }

    /** Returns the text of all tables in a new dump. */
    public static String of(TestDatabase database) throws SQLException, IOException {
        ByteArrayOutputStream dump = new ByteArrayOutputStream();
        try (Connection connection = database.owner().getConnection()) {
            connection.setAutoCommit(false);
            Dump.write(connection, dump);
            connection.rollback();
        }
        StringBuilder text = new StringBuilder();
        ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(dump.toByteArray()));
        while (zip.getNextEntry() != null) {
            text.append(new String(zip.readAllBytes(), UTF_8));
        }
        return text.toString();
    }
}
