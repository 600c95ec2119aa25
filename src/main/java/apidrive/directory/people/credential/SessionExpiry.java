package apidrive.directory.people.credential;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.people.signin.LoginThrottle;

/** Deletes expired credentials, sessions and counts of attempts, and after a year audit rows, origins and wipes. */
public record SessionExpiry(Database database, LoginThrottle throttle) implements Job {
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    @Override
    public String name() {
        return "sessions";
    }

    @Override
    public String description() {
        return "Deletes tokens, sessions and counts of attempts that have ended, and audit rows after a year";
    }

    @Override
    public Duration step(Instant now) {
        new Credentials(database).deleteExpired();
        new Clients(database).deleteOldWipes();
        new Sessions(database).deleteExpired();
        throttle.deleteOld(now);
        Audit.deleteOld(database);
        Origins.deleteOld(database);
        return INTERVAL;
    }
}
