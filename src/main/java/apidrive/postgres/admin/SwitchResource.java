package apidrive.postgres.admin;

import static apidrive.common.problem.Problem.DIRECTORY_UNAVAILABLE;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.SWITCH_REFUSED;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.api.admin.AuditedActions;
import apidrive.common.job.Threads;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import apidrive.postgres.failover.rules.DirectoryGroup;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Makes a standby the primary of the embedded directory. The servers do the work; this only asks them, and waits. */
@Path("/api/admin/directory/switch")
@Produces(Format.JSON_TYPE)
public final class SwitchResource {
    private static final Duration TIMEOUT = Duration.ofSeconds(25);  // clients give up after 30 s
    private static final Duration POLL = Duration.ofMillis(100);

    private final DirectoryGroup group;
    private final Supplier<Optional<GroupStatus>> status;
    private final AuditedActions actions;

    public SwitchResource(DirectoryGroup group, Supplier<Optional<GroupStatus>> status, Audit audit) {
        this.group = group;
        this.status = status;
        this.actions = new AuditedActions(audit);
    }

    /**
     * Switches to the node {@code To}, or else to the standby with the least lag. Answers when this node uses the new
     * primary. Throws SWITCH_REFUSED if the switch did not happen, and DIRECTORY_UNAVAILABLE if that is not yet known.
     */
    @POST
    @Consumes(Format.JSON_TYPE)
    public Document post(Document body, @Context HttpServletRequest request) {
        Optional<NodeId> target = body.get("To").map(to -> NodeId.parse(to.toString())
                .orElseThrow(() -> MALFORMED.because("To must be the id of a server")));
        Roster after = actions.call(AccessFilter.actor(request), "switch-primary",
                target.map(NodeId::toString).orElse("any standby"), () -> switchTo(target));
        return new Document().with("Id", after.primary().address().node().toString())
                .with("Url", after.primary().address().url().toString()).with("Epoch", after.epoch());
    }

    /** Changes the primary at most once, even if several proposals are sent: they all name the same epoch. */
    Roster switchTo(Optional<NodeId> target) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        GroupStatus now = read();
        Roster before = now.roster();
        if (before.ending().isPresent()) {
            throw SWITCH_REFUSED.because("the primary is changing already. Wait until that has ended");
        }
        boolean wasAsked = false;
        while (now.roster().epoch() == before.epoch() || now.maxLag().isEmpty()) {
            Roster roster = now.roster();
            if (roster.ending().isPresent()) {
                wasAsked = true;
            } else if (roster.epoch() == before.epoch() && wasAsked) {
                throw SWITCH_REFUSED.because("the primary stays, because a standby did not catch up. Try again later");
            } else if (roster.epoch() == before.epoch()) {
                group.compareAndSet(roster, roster.withSwitch(Cause.SWITCH, successor(now, target).id()));
            }
            if (System.nanoTime() - deadline > 0 || !Threads.sleep(POLL)) {
                throw DIRECTORY_UNAVAILABLE.because("the switch has not ended after " + TIMEOUT.toSeconds()
                        + " seconds, and may still do so. The admin page shows which server is the primary");
            }
            now = read();
        }
        Server primary = now.roster().primary();
        if (primary.id().equals(before.primary().id()) || !isWanted(primary, target)) {
            throw SWITCH_REFUSED.because("the servers chose " + GroupStatus.name(primary) + " as the primary, because "
                    + "the standby did not report all changes in time. Try again later");
        }
        return now.roster();
    }

    private GroupStatus read() {
        return status.get().orElseThrow(() -> SWITCH_REFUSED.because("the directory has no standbys that these "
                + "servers manage. Add servers; switch a PostgreSQL cluster of your own with its tools"));
    }

    private static Server successor(GroupStatus now, Optional<NodeId> target) {
        if (!now.view().hasMajority()) {
            throw DIRECTORY_UNAVAILABLE.because("too few of the directory's servers answer. Start the others");
        }
        if (target.equals(Optional.of(now.roster().primary().address().node()))) {
            throw SWITCH_REFUSED.because("that server is the primary already");
        }
        return now.roster().successors().stream()
                .filter(server -> isWanted(server, target) && now.answers(server))
                .min(Comparator.comparing(server -> now.lag(server).orElse(Long.MAX_VALUE)))
                .orElseThrow(() -> SWITCH_REFUSED.because((target.isPresent() ? "that server is no" : "there is no")
                        + " standby that answers and is up to date. The admin page shows the part of each server"));
    }

    private static boolean isWanted(Server server, Optional<NodeId> target) {
        return target.map(server.address().node()::equals).orElse(true);
    }
}
