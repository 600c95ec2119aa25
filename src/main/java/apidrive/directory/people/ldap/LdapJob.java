package apidrive.directory.people.ldap;

import static apidrive.directory.people.provider.ProviderKind.LDAP;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.people.provider.Providers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Comparison} of the linked accounts with the LDAP server every five minutes. */
public final class LdapJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(LdapJob.class);
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    private final Database database;
    private final Providers providers;
    private Optional<Comparison> running = Optional.empty();
    private Instant lastStep = Instant.MIN;

    public LdapJob(Database database, MasterKey masterKey) {
        this.database = database;
        this.providers = new Providers(database, masterKey);
    }

    @Override
    public String name() {
        return "ldap";
    }

    @Override
    public String description() {
        return "Makes accounts and groups follow the LDAP server, and disables the people who have left";
    }

    /** Begins again after a failure, a change of the settings, or a time in which another node had the job. */
    @Override
    public Duration step(Instant now) {
        Optional<Comparison> earlier = running.filter(_ -> lastStep.plus(INTERVAL).isAfter(now));
        running = Optional.empty();
        lastStep = now;
        Optional<LdapProvider> provider = providers.findActive(LDAP).map(LdapProvider::new);
        if (provider.isEmpty()) {
            return INTERVAL;
        }
        try {
            Comparison comparison = earlier.filter(one -> one.provider.isLike(provider.get()))
                    .orElseGet(() -> new Comparison(database, provider.get(), now));
            Optional<LdapRun> result = comparison.step(now);
            if (result.isEmpty()) {
                running = Optional.of(comparison);
                return Duration.ZERO;
            }
            return report(result.get());
        } catch (LdapFailure e) {
            return report(new LdapRun(now, 0, 0, Optional.of(e.getMessage()), Optional.empty()));
        }
    }

    private Duration report(LdapRun run) {
        run.problem().ifPresent(problem -> LOG.warn("no account is disabled by LDAP reason={}", problem));
        run.store(database);
        return INTERVAL;
    }
}
