package apidrive.backup.plan;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

import apidrive.backup.BackupSource;
import apidrive.backup.Backups;
import apidrive.backup.Retries;
import apidrive.backup.source.SegmentReader;
import apidrive.backup.source.Snapshot;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.SpaceLeavingOutput;
import apidrive.directory.dumps.catalog.CatalogItem;
import apidrive.directory.files.content.Contents;

/** Reads the drive for a backup that this node makes. The caller holds back releases. */
public record LocalSource(Database directory, Supplier<MasterKey> masterKey, SegmentReader segments)
        implements BackupSource {
    private static final Duration PATIENCE = Duration.ofMinutes(2);  // longer than a failover
    private static final Duration PAUSE = Duration.ofSeconds(1);

    @Override
    public void saveSnapshot(Path file) throws IOException {
        try (OutputStream out = new BufferedOutputStream(new SpaceLeavingOutput(file))) {
            Snapshot.write(directory, masterKey.get(), out);
        }
    }

    @Override
    public byte[] segment(CatalogItem item, int number) throws InterruptedException {
        Retries retries = new Retries(PATIENCE, PAUSE);
        for (int attempt = 1; ; attempt++) {
            try {
                return segments.read(item, number).encode();
            } catch (ProblemException | SqlFailure e) {
                if (e instanceof ProblemException refusal && BackupSource.isMissing(refusal.problem(), attempt)) {
                    throw e;
                }
                retries.pauseOrThrow(new IllegalStateException(Backups.explain(e), e));
            }
        }
    }

    @Override
    public String describe(CatalogItem item) {
        return item.describe(new Contents(directory).name(item.pin()));
    }
}
