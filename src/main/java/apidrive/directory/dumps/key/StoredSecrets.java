package apidrive.directory.dumps.key;

import java.util.List;

import apidrive.common.sql.Database;
import apidrive.directory.base.secret.MasterKey;

/** The values in the directory that the master key encrypts. Thread-safe. */
public final class StoredSecrets {
    private static final int BATCH = 500;  // values of one column; each batch scans the table once
    private static final List<Column> COLUMNS = List.of(new Column("credential", "encrypted_secret"),
            new Column("share", "secret"), new Column("store", "secrets"), new Column("identity", "encrypted_key"),
            new Column("webhook", "secret"), new Column("provider", "secret"), new Column("second_factor", "secret"),
            new Column("backup_plan", "secret_key"), new Column("mail_server", "password"),
            new Column("imported_secret", "secret"));
    private static final String FIND =
            "SELECT ctid::text, %2$s FROM directory.%1$s WHERE NOT starts_with(%2$s, ?) LIMIT ?";
    private static final String REPLACE = "UPDATE directory.%1$s SET %2$s = ? WHERE ctid = ?::tid AND %2$s = ?";

    private record Column(String table, String name) {
    }

    private record Value(Column column, String row, String encrypted) {
    }

    private final Database directory;
    private final MasterKey masterKey;

    public StoredSecrets(Database directory, MasterKey masterKey) {
        this.directory = directory;
        this.masterKey = masterKey;
    }

    /** Whether a value needs a master key other than the current one. */
    public boolean needsOtherKey() {
        return !findOutdated().isEmpty();
    }

    /** Encrypts a batch of values with the current key, except those that change meanwhile. Returns their number. */
    int reencrypt() {
        int count = 0;
        for (Value value : findOutdated()) {
            count += masterKey.decrypt(value.encrypted()).map(text -> directory.update(
                    REPLACE.formatted(value.column().table(), value.column().name()), masterKey.encrypt(text),
                    value.row(), value.encrypted())).orElse(0);
        }
        return count;
    }

    /** Leaves out damaged values, which no key decrypts. */
    private List<Value> findOutdated() {
        if (masterKey.ring().all().size() == 1) {
            return List.of();
        }
        String prefix = masterKey.currentPrefix();
        return COLUMNS.stream().flatMap(column -> directory.rows(FIND.formatted(column.table(), column.name()),
                row -> new Value(column, row.getString(1), row.getString(2)), prefix, BATCH).stream())
                .filter(value -> masterKey.decrypt(value.encrypted()).isPresent()).toList();
    }
}
