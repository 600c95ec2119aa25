package apidrive.postgres.failover.rules;

import java.util.Set;
import java.util.UUID;

/**
 * The meaning of PostgreSQL's {@code synchronous_standby_names}.
 *
 * @param isAlone  whether a commit needs no standby
 * @param standbys otherwise a commit waits for one of these, and forever if there is none
 */
public record Confirmers(boolean isAlone, Set<UUID> standbys) {
    public static final Confirmers ALONE = new Confirmers(true, Set.of());
}
