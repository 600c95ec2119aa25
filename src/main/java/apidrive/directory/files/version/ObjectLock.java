package apidrive.directory.files.version;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

import apidrive.common.sql.Instants;

/**
 * The object lock of a version, as S3 defines it. A version is locked until its retention ends, and while it has a
 * legal hold. The database then refuses to delete it, and to move or rename its file and the folders above.
 *
 * @param retention stays after it has ended
 * @param legalHold empty if it was never set
 */
public record ObjectLock(Optional<Retention> retention, Optional<Boolean> legalHold) {
    public static final ObjectLock NONE = new ObjectLock(Optional.empty(), Optional.empty());

    /** In GOVERNANCE mode, the owner can shorten or remove a retention. In COMPLIANCE mode, nobody can. */
    public enum Mode { GOVERNANCE, COMPLIANCE }

    /** {@code until} is cut to milliseconds, so that a client can send back exactly what it has read. */
    public record Retention(Mode mode, Instant until) {
        public Retention {
            until = until.truncatedTo(ChronoUnit.MILLIS);
        }

        public boolean isExtendedBy(Retention other) {
            return mode == other.mode && other.until.isAfter(until);
        }
    }

    /** Reads the columns {@code lock_mode}, {@code retain_until} and {@code legal_hold}. */
    public static ObjectLock of(ResultSet row) throws SQLException {
        String mode = row.getString("lock_mode");
        return new ObjectLock(mode == null ? Optional.empty()
                : Optional.of(new Retention(Mode.valueOf(mode), Instants.instant(row, "retain_until"))),
                Optional.ofNullable(row.getObject("legal_hold", Boolean.class)));
    }

    public boolean hasLegalHold() {
        return legalHold.orElse(false);
    }

    /** The value of the column {@code lock_mode}; null without a retention. */
    public String modeName() {
        return retention.map(found -> found.mode().name()).orElse(null);
    }

    public Optional<Instant> retainUntil() {
        return retention.map(Retention::until);
    }
}
