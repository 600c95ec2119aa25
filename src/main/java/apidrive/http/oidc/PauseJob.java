package apidrive.http.oidc;

import static apidrive.directory.people.provider.ProviderKind.OIDC;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import apidrive.common.job.Job;
import apidrive.directory.people.provider.CheckStep;
import apidrive.directory.people.provider.Providers;
import apidrive.directory.people.provider.SignInRules;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses the credentials of people who have not signed in for too long. OpenID Connect does not tell who has left, so
 * only a sign-in shows that a person is still there.
 */
public record PauseJob(Providers providers, SignInRules rules, OidcHttp http) implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(PauseJob.class);
    private static final Duration INTERVAL = Duration.ofMinutes(5);  // most steps find that no check is due

    @Override
    public String name() {
        return "pause-credentials";
    }

    @Override
    public String description() {
        return "Pauses the credentials of people who have not used single sign-on for too long";
    }

    @Override
    public Duration step(Instant now) {
        if (rules.needsCheck(OIDC, now)) {
            providers.findActive(OIDC).ifPresent(provider -> {
                List<CheckStep> steps = OidcCheck.run(http, provider);
                if (!CheckStep.havePassed(steps)) {
                    LOG.warn("single sign-on does not work, so no credentials pause cause={}",
                            steps.getLast().detail());
                }
                rules.recordCheck(OIDC, CheckStep.havePassed(steps), now);
            });
        }
        return INTERVAL;
    }
}
