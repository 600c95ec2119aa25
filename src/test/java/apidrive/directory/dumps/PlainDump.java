package apidrive.directory.dumps;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import apidrive.directory.base.secret.MasterKey;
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
        String text = String.join("", entries(file, key).values());
        Files.delete(file);
        return text;
    }

    /** Returns the text of each entry of a dump, by its name. */
    public static Map<String, String> entries(Path file, MasterKey key) throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        try (ZipInputStream zip = new ZipInputStream(EncryptedFile.read(file, key, _ -> { }))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                texts.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
            }
        }
        return texts;
    }
}
