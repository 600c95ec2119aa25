package apidrive.directory.dumps.key;

import java.util.List;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.MasterKey;

/** Remembers the master keys of which an administrator has saved a copy on another machine. Thread-safe. */
public final class SavedMasterKeys {
    private static final String READ = "SELECT fingerprint FROM directory.saved_master_key";
    private static final String ADD =
            "INSERT INTO directory.saved_master_key (fingerprint) VALUES (?) ON CONFLICT DO NOTHING";

    private final Database directory;
    private final MasterKey masterKey;

    public SavedMasterKeys(Database directory, MasterKey masterKey) {
        this.directory = directory;
        this.masterKey = masterKey;
    }

    /** Whether every key in this node's file has been confirmed. */
    public boolean isSaved() {
        return directory.rows(READ, row -> row.getString(1)).containsAll(masterKey.ring().fingerprints());
    }

    /** Records that this node's file has been saved as it is now. */
    public void confirm(Audit.Actor actor) {
        List<String> fingerprints = masterKey.ring().fingerprints();
        directory.run(connection -> {
            for (String fingerprint : fingerprints) {
                Sql.run(connection, ADD, fingerprint);
            }
            Audit.recordSuccess(connection, actor, "confirm-master-key", String.join(" ", fingerprints));
        });
    }
}
