package apidrive.postgres.failover;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import apidrive.common.health.Check;
import apidrive.postgres.failover.rules.DirectoryGroup.View;
import apidrive.postgres.failover.rules.Pages;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;

/**
 * Says in words whether the pages of an embedded directory are sound, and what to do if not. The suppliers are asked
 * only if a restore is needed.
 *
 * @param lastDump   returns the time of the newest dump that this node knows
 * @param lastBackup describes the last good restore point, as a phrase that follows "The last good backup is"
 */
public record PageReport(Supplier<Optional<Instant>> lastDump, Supplier<Optional<String>> lastBackup) {
    /** Describes a directory that has only this node's copy. */
    public Check ofLone(Pages pages, Optional<String> failure) {
        return switch (pages) {
            case VERIFIED -> Check.ok("The pages of the directory match their checksums");
            case UNVERIFIED -> unverified("this server", failure);
            case DAMAGED -> Check.critical("The only copy of the directory has a damaged page",
                    "Requests that need the page fail. " + restore());
        };
    }

    /** Describes all copies of a group. {@code failure} says why this node cannot verify its own. */
    public Check ofGroup(View view, Optional<String> failure) {
        Roster roster = view.roster();
        List<Server> copies = roster.servers().stream()
                .filter(server -> !server.isLeaving() || server.equals(roster.primary())).toList();
        List<Server> damaged = copies.stream().filter(Server::isDamaged).toList();
        if (!damaged.isEmpty()) {
            return ofDamage(roster, "The copy of the directory on " + names(damaged) + " has a damaged page");
        }
        // The copy of a node that is away or joining is not in use; the checks of servers and names report that.
        List<Server> unverified = copies.stream()
                .filter(server -> server.equals(roster.primary()) || roster.confirms(server))
                .filter(server -> !server.isVerified() || !view.hasMajority()).toList();
        return unverified.isEmpty() ? Check.ok("The pages of the directory match their checksums in all copies in use")
                : unverified(names(unverified), failure);
    }

    private Check ofDamage(Roster roster, String reason) {
        boolean isHandingOver = roster.phase() != Roster.Phase.OPEN || !roster.successors().isEmpty();
        if (!roster.primary().isDamaged() || isHandingOver) {
            return Check.warning(reason, "The servers replace it with a good copy by themselves, as soon as all of "
                    + "them run. Check the disk and the memory of that machine.");
        }
        return Check.critical(reason, "Requests that need the page fail, and no good copy can take over now. Start "
                + "the servers that are away. If that does not help, the directory must be restored. " + restore());
    }

    private String restore() {
        String dump = lastDump.get().map(at -> "The last dump was made at " + at.truncatedTo(ChronoUnit.SECONDS)
                + ". To restore it, stop all full servers, rename the folder APIDRIVE_DATA/directory on one, and run "
                + "'apidrive directory restore' there.").orElse("This server has no dump.");
        return dump + lastBackup.get().map(point -> " The last good backup is " + point + "; ")
                .orElse(" If you have a backup, ") + "'apidrive restore-backup' restores it into a new folder.";
    }

    private static Check unverified(String where, Optional<String> failure) {
        return Check.unknown("The pages of the directory on " + where + " have not been verified lately",
                "A running server verifies its copy after each start, in about half a minute for each gigabyte. If "
                + "this lasts longer, open the admin page of that server."
                + failure.map(cause -> " The last attempt here has failed: " + cause).orElse(""));
    }

    private static String names(List<Server> servers) {
        return servers.stream().map(server -> server.address().url().getAuthority())
                .collect(Collectors.joining(" and "));
    }
}
