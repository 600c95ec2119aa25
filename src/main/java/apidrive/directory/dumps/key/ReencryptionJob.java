package apidrive.directory.dumps.key;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.directory.base.secret.MasterKey;

/** Encrypts stored secrets with the current master key, while the key's file also lists another. */
public final class ReencryptionJob implements Job {
    private static final Duration INTERVAL = Duration.ofSeconds(1);  // costs nothing unless a scan is due
    /** Nodes that still have the old key in first place keep writing with it. */
    private static final Duration RESCAN = Duration.ofSeconds(30);

    private final StoredSecrets secrets;
    private final MasterKey masterKey;
    private List<String> scannedKeys = List.of();
    private Instant scannedAt = Instant.EPOCH;

    public ReencryptionJob(Database directory, MasterKey masterKey) {
        this.secrets = new StoredSecrets(directory, masterKey);
        this.masterKey = masterKey;
    }

    @Override
    public String name() {
        return "reencrypt-secrets";
    }

    @Override
    public String description() {
        return "Encrypts stored secrets again after the master key was replaced.";
    }

    @Override
    public Duration step(Instant now) {
        List<String> keys = masterKey.ring().fingerprints();
        if (keys.equals(scannedKeys) && Duration.between(scannedAt, now).abs().compareTo(RESCAN) < 0) {
            return INTERVAL;
        }
        if (secrets.reencrypt() > 0) {
            return Duration.ZERO;
        }
        scannedKeys = keys;
        scannedAt = now;
        return INTERVAL;
    }
}
