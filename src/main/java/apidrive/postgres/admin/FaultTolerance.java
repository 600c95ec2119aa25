package apidrive.postgres.admin;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.api.admin.health.DriveHealthResource;
import apidrive.common.health.Check;
import apidrive.common.health.Finding;
import apidrive.common.health.Health;
import apidrive.common.health.Result;
import apidrive.common.health.Topic;
import apidrive.directory.base.connection.DirectoryCopies;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server;

/**
 * Decides whether any one machine may fail now, so that no confirmed change is lost and work goes on without an
 * operator. None may while a copy is missing, or a check is unknown or critical. Pure.
 *
 * @param names empty while the directory is away
 * @param group empty for a DBA's database, and until a second full node joins
 * @param hosts the server that has the directory, or the hosts in the URL of a DBA's database
 */
public record FaultTolerance(Optional<DirectoryCopies> names, Optional<GroupStatus> group, List<String> hosts,
        Network network, Health health) {
    private static final int VOTERS = 3;
    /** A warning about one of these says that a copy is missing. */
    private static final Set<Topic> ABOUT_COPIES =
            Set.of(Topic.COPIES, Topic.CHUNKS, Topic.SERVER_PIECES, Topic.CHUNK_PAGES, Topic.DIRECTORY_PAGES);

    /**
     * The nodes, and the copies of their chunks.
     *
     * @param servers     the nodes that answer, including this one
     * @param fullNodes   those of them that serve this directory
     * @param withRoom    those of them that accept new chunks
     * @param confirmed   the copies of a chunk that are on disk when a write is answered, if there are enough nodes
     */
    public record Network(boolean isOpen, int servers, int fullNodes, int withRoom, int confirmed) {
    }

    /** Returns 0 or 1. */
    public int mayFail() {
        return obstacle().isEmpty() && objection().isEmpty() ? 1 : 0;
    }

    /** Says how many machines may fail; if none, also why, and what to do. */
    public String sentence() {
        return obstacle().map(why -> "At risk if a machine fails: " + why)
                .or(() -> objection().map(FaultTolerance::explain))
                .orElse(group.isPresent()
                        ? "Safe if any one machine fails: nothing is lost, and the others carry on by themselves."
                        : "Safe if any one machine fails, as long as your PostgreSQL fails over by itself.");
    }

    /** Returns the decision as the admin page shows it. */
    public DriveHealthResource.Safety safety() {
        return new DriveHealthResource.Safety(health, mayFail(), sentence());
    }

    /** Returns the worst check that forbids the promise. */
    private Optional<Check> objection() {
        return health.findings().stream().filter(finding -> switch (finding.result()) {
            case OK -> false;
            case WARNING -> ABOUT_COPIES.contains(finding.topic());
            case UNKNOWN, CRITICAL -> true;
        }).map(Finding::check).findFirst();
    }

    private static String explain(Check objection) {
        return (objection.result() == Result.UNKNOWN ? "It is not known whether the drive survives a failure. "
                : "At risk if a machine fails. ") + objection.reason() + ".";
    }

    /** Returns what the drive's servers and settings lack for the promise. */
    private Optional<String> obstacle() {
        if (group.isPresent() && !group.get().view().hasMajority()) {
            return Optional.of("this server cannot reach a majority of the directory's servers. Start the others. "
                    + "If they are lost for good, run 'apidrive directory take-over'.");
        }
        if (names.isEmpty()) {
            return Optional.of("this server cannot use the directory.");
        }
        return group.map(FaultTolerance::ofGroup).orElseGet(() -> ofDatabase(names.get())).or(this::ofChunks);
    }

    private static Optional<String> ofGroup(GroupStatus status) {
        Roster roster = status.roster();
        List<Server> staying = status.staying();
        Optional<Server> away = staying.stream().filter(server -> !status.answers(server)).findFirst();
        if (away.isPresent()) {
            return Optional.of(GroupStatus.name(away.get()) + " is away. Start it again, or add another server.");
        }
        if (staying.size() < VOTERS) {
            return Optional.of(staying.size() == 2
                    ? "only two servers keep the folders and accounts, and each needs the other. Add a third."
                    : "only one server keeps the folders and accounts. Add two more.");
        }
        Optional<Server> behind = staying.stream().filter(server -> !status.isAtWork(server)).findFirst();
        if (behind.isPresent()) {
            return Optional.of("the copy of the directory on " + GroupStatus.name(behind.get())
                    + " is not up to date. If this lasts, open the admin page of that server.");
        }
        Optional<Server> closed =
                staying.stream().filter(server -> status.view().unreachable().contains(server.id())).findFirst();
        if (closed.isPresent()) {
            return Optional.of(GroupStatus.name(closed.get()) + " could not take over, because this server cannot "
                    + "reach its port " + closed.get().address().port() + ". Open that port in the firewall.");
        }
        Optional<Server> unverified = staying.stream().filter(server -> !server.isVerified()).findFirst();
        if (unverified.isPresent()) {
            return Optional.of("the copy of the directory on " + GroupStatus.name(unverified.get())
                    + (unverified.get().isDamaged() ? " has a damaged page." : " has yet to be verified."));
        }
        boolean isSettled = roster.phase() == Phase.OPEN && roster.protection() == Protection.FULL
                && roster.ending().isEmpty() && roster.servers().size() == VOTERS
                && status.view().voters().size() == VOTERS;
        return isSettled ? Optional.empty()
                : Optional.of("the servers of the directory are changing their parts. Wait a moment.");
    }

    private Optional<String> ofDatabase(DirectoryCopies copies) {
        if (network.servers() == 1 && copies.total() == 1) {
            return Optional.of("files and accounts have one copy, and are only as safe as your backups."
                    + (network.isOpen() ? "" : " With three servers, any one can be lost."));
        }
        if (copies.total() == 1) {
            return Optional.of("folders and accounts have one copy, on " + String.join(" or ", hosts) + ". "
                    + (network.isOpen() || network.fullNodes() >= VOTERS ? "Their database needs standbys."
                            : "They need an embedded directory on three servers, or a database with "
                                    + "standbys."));
        }
        if (!copies.isSynchronous() || !copies.unsafeSettings().isEmpty()) {
            return Optional.of("the database of the directory can lose confirmed changes. See the warning.");
        }
        if (copies.total() <= copies.confirmed()) {
            return Optional.of(copies.standbys().isPresent()
                    ? "the database of the directory needs each of its standbys to confirm a change. Add another."
                    : "it is not known whether the directory has a standby to spare. Grant pg_read_all_stats to "
                            + "this server's role.");
        }
        return network.fullNodes() > 1 ? Optional.empty()
                : Optional.of("only this server serves files and accounts. Add one that is not storage only.");
    }

    private Optional<String> ofChunks() {
        if (network.confirmed() < 2) {
            return Optional.of("a new file can have one copy. Set APIDRIVE_COPIES and APIDRIVE_ACK to 2 or more.");
        }
        if (network.withRoom() <= network.confirmed()) {
            return Optional.of("an upload needs " + network.confirmed() + " servers, and none is to spare. "
                    + "Add a server, or make one active again.");
        }
        return Optional.empty();
    }
}
