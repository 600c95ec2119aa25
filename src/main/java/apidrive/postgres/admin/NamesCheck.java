package apidrive.postgres.admin;

import java.util.List;
import java.util.Optional;

import apidrive.common.health.Check;
import apidrive.common.text.Phrases;
import apidrive.directory.base.connection.DirectoryCopies;
import apidrive.postgres.failover.rules.Server;

/**
 * Checks whether names and accounts have the copies that the drive's servers can give them. Pure.
 *
 * @param group    empty for a DBA's database, and until a second full node joins
 * @param hasPeers whether other servers use the same directory
 */
record NamesCheck(DirectoryCopies copies, Optional<GroupStatus> group, DirectoryPlace place, boolean hasPeers) {
    Check run() {
        return group.map(NamesCheck::standbys).orElseGet(this::replication).or(this::settings)
                .orElse(Check.ok("Names and accounts have " + Phrases.count(copies.total(), "copy", "copies")));
    }

    private static Optional<Check> standbys(GroupStatus group) {
        List<Server> staying = group.staying();
        long atWork = staying.stream().filter(group::isAtWork).count();
        return atWork == staying.size() ? Optional.empty()
                : warning("Names and accounts are up to date on " + atWork + " of " + staying.size() + " servers",
                        "A server that joins or comes back gets its copy by itself.");
    }

    private Optional<Check> replication() {
        List<String> hosts = place.hosts();
        boolean isCluster = hosts.size() > 1 || copies.standbys().orElse(1) > 0;
        if (isCluster && !copies.isSynchronous()) {
            return warning("A failover can lose confirmed changes",
                    "The directory confirms changes before a standby has them. Turn on synchronous commits: "
                    + "synchronous_standby_names in PostgreSQL, or synchronous_mode_strict in Patroni.");
        }
        if (copies.standbys().isPresent() && copies.total() < hosts.size()) {
            return warning("Only " + copies.total() + " of " + hosts.size() + " database servers have the directory",
                    "If one more fails, changes may have to wait. Start the missing standby.");
        }
        if (place.isInNodeDatabase() && !isCluster && hasPeers) {
            return warning("All folders and accounts are in the database of " + String.join(" or ", hosts),
                    "If it fails, the whole drive stops, however many servers it has. Move the directory to the "
                    + "embedded PostgreSQL, which three servers replicate, or to a cluster with standbys.");
        }
        return Optional.empty();
    }

    private Optional<Check> settings() {
        List<String> unsafe = copies.unsafeSettings();
        return unsafe.isEmpty() ? Optional.empty() : warning("A power cut can lose folders and accounts",
                "Turn on " + String.join(" and ", unsafe) + " in the PostgreSQL that has them.");
    }

    private static Optional<Check> warning(String reason, String advice) {
        return Optional.of(Check.warning(reason, advice));
    }
}
