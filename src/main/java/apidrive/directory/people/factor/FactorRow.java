package apidrive.directory.people.factor;

import static apidrive.common.problem.Problem.LOCKED_OUT;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.RecoveryCodes;
import apidrive.directory.base.secret.Totp;

/** A row of {@code second_factor}, which the caller's transaction has locked. */
record FactorRow(UUID account, String encryptedSecret, boolean isConfirmed, long lastStep, int failures,
        Optional<Instant> lockedUntil) {
    private static final int FREE_FAILURES = 5;
    private static final int MAX_DOUBLINGS = 10;  // of a minute: 17 hours, or 500 guesses a year

    private static final String LOCK = """
            SELECT secret, confirmed_at IS NOT NULL, last_step, failures, locked_until
              FROM directory.second_factor WHERE account = ? FOR UPDATE""";
    private static final String USE_STEP = """
            UPDATE directory.second_factor SET last_step = ?, failures = 0, locked_until = NULL WHERE account = ?""";
    private static final String USE_RECOVERY_CODE = """
            UPDATE directory.second_factor
               SET recovery_hashes = array_remove(recovery_hashes, ?::text), failures = 0, locked_until = NULL
             WHERE account = ? AND ?::text = ANY (recovery_hashes)""";
    private static final String COUNT_FAILURE =
            "UPDATE directory.second_factor SET failures = failures + 1, locked_until = ? WHERE account = ?";
    private static final String CONFIRM = """
            UPDATE directory.second_factor SET confirmed_at = COALESCE(confirmed_at, now()), recovery_hashes = ?
             WHERE account = ?""";

    static Optional<FactorRow> lock(Connection connection, UUID account) throws SQLException {
        return Sql.first(connection, LOCK, row -> new FactorRow(account, row.getString(1), row.getBoolean(2),
                row.getLong(3), row.getInt(4), Instants.nullable(row, "locked_until")), account);
    }

    /**
     * Uses up a code of the app, or a recovery code. Returns false if it is wrong or used; the transaction must still
     * commit, so that the failure counts. From the fifth wrong code on, the codes of the app cause LOCKED_OUT for a
     * time that doubles. Recovery codes cannot be guessed, so they still work, and an attacker locks no owner out.
     */
    boolean use(Connection connection, String typed, MasterKey masterKey, Instant now) throws SQLException {
        String code = typed.replaceAll("\\s", "");
        if (!Totp.isCode(code)) {
            String hash = RecoveryCodes.hash(account, code);
            return Sql.run(connection, USE_RECOVERY_CODE, hash, account, hash) == 1;
        }
        requireUnlocked(now);
        OptionalLong step = masterKey.decrypt(encryptedSecret).map(secret -> new Totp(secret).stepOf(code, now))
                .orElse(OptionalLong.empty());
        if (step.isPresent() && step.getAsLong() > lastStep) {  // RFC 6238 §5.2
            Sql.run(connection, USE_STEP, step.getAsLong(), account);
            return true;
        }
        int doublings = Math.min(failures + 1 - FREE_FAILURES, MAX_DOUBLINGS);
        Sql.run(connection, COUNT_FAILURE, doublings < 0 ? null : now.plus(Duration.ofMinutes(1L << doublings)),
                account);
        return false;
    }

    /** Puts the factor into force, and returns new recovery codes, which replace any earlier ones. */
    List<String> confirm(Connection connection) throws SQLException {
        List<String> codes = RecoveryCodes.random();
        Sql.run(connection, CONFIRM, Sql.array(connection, "text", codes, code -> RecoveryCodes.hash(account, code)),
                account);
        return codes;
    }

    private void requireUnlocked(Instant now) {
        if (lockedUntil.filter(now::isBefore).isPresent()) {
            Duration left = Duration.between(now, lockedUntil.get());
            throw LOCKED_OUT.because("there were too many wrong codes; use a recovery code, or try again in "
                    + (left.minusNanos(1).toMinutes() + 1) + " min", left.plusSeconds(1))
                    .withReason("too-many-codes", left.minusNanos(1).toMinutes() + 1);
        }
    }
}
