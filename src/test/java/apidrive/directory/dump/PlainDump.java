package apidrive.directory.dump;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.zip.ZipInputStream;

import apidrive.directory.secret.MasterKey;
import apidrive.testing.TestDatabase;

/** Reads a dump of the directory as an administrator can, who has the master key. */
public final class PlainDump {
    private PlainDump() {
    }

    /** Returns the text of all tables in a new dump. */
    public static String of(TestDatabase database) throws SQLException, IOException {
        Path file = Files.createTempFile("apidrive-test-", ".dump");
        MasterKey key = new MasterKey(new byte[32]);
        try (Connection connection = database.owner().getConnection()) {
            connection.setAutoCommit(false);
            Dump.beginSnapshot(connection);
            new Dump(file, key).write(connection);
            connection.rollback();
        }
        StringBuilder text = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(EncryptedFile.read(file, key))) {
            while (zip.getNextEntry() != null) {
                text.append(new String(zip.readAllBytes(), UTF_8));
            }
        }
        Files.delete(file);
        return text.toString();
    }
}
