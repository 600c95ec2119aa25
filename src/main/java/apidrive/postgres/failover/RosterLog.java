package apidrive.postgres.failover;

import java.net.URI;
import java.util.List;
import java.util.Optional;

import apidrive.common.text.LowerCase;
import apidrive.postgres.failover.rules.Failover;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Roster.Phase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator what has changed in the roster. */
final class RosterLog {
    private static final Logger LOG = LoggerFactory.getLogger(RosterLog.class);

    private RosterLog() {
    }

    /** {@code before} is empty for the first roster that this node reads. */
    static void logChanges(Optional<Roster> before, Roster now) {
        if (before.filter(old -> old.epoch() == now.epoch() && old.phase() == now.phase()).isEmpty()) {
            logPhase(now);
        }
        if (now.phase() == Phase.OPEN && !before.map(RosterLog::standbys).equals(Optional.of(standbys(now)))) {
            LOG.info("standbys of the directory: {}", standbys(now).isEmpty() ? "none" : standbys(now));
        }
    }

    private static void logPhase(Roster roster) {
        URI primary = roster.primary().address().url();
        if (roster.phase() == Phase.OPEN) {
            LOG.info("primary of the directory: {} epoch={}", primary, roster.epoch());
        } else if (roster.phase() == Phase.CLOSED) {
            Failover.Cause cause = roster.ending().orElseThrow().cause();
            if (cause == Failover.Cause.FAILURE) {
                LOG.warn("the primary of the directory does not answer; electing another primary={}", primary);
            } else {
                LOG.info("the primary of the directory has stopped; electing the next primary={} cause={}", primary,
                        LowerCase.of(cause.name()));
            }
        }
    }

    private static List<URI> standbys(Roster roster) {
        return roster.servers().stream().filter(roster::confirms).map(server -> server.address().url()).toList();
    }
}
