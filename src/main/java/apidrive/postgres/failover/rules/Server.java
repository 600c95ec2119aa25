package apidrive.postgres.failover.rules;

import java.util.OptionalLong;
import java.util.UUID;

/**
 * A voter and its PostgreSQL, as the {@link Roster} has them.
 *
 * @param id              the voter's identity in Raft; a node that loses its Raft state gets another
 * @param caughtUp        the last epoch in which it had all that earlier epochs confirmed; 0 if there is none
 * @param canFollow       whether its log is a prefix of the primary's, so that it needs no new clone
 * @param isLeaving       whether it is removed as soon as the others can do without it
 * @param suspectsPrimary whether it has lost contact with the primary
 * @param report          the end of its write-ahead log (WAL) in bytes; present only in a closed epoch, after it has
 *                        stopped receiving and replayed all of it
 * @param pages           as its node has last reported them. A damaged standby stays so until it is cloned again
 */
public record Server(UUID id, ServerAddress address, Duty duty, long caughtUp, boolean canFollow, boolean isLeaving,
        boolean suspectsPrimary, OptionalLong report, Pages pages) {

    /** What the others rely on a server for. */
    public enum Duty {
        PRIMARY,
        /** May confirm commits once it has caught up in the epoch. A failover waits for its report. */
        STANDBY,
        /** Confirms no more commits, but may be the only standby with some. A failover waits for its report. */
        RETIRING,
        /** Nothing depends on its data. */
        NONE
    }

    static Server joining(UUID id, ServerAddress address) {
        return new Server(id, address, Duty.NONE, 0, false, false, false, OptionalLong.empty(), Pages.UNVERIFIED);
    }

    /** Whether a failover waits for its report. */
    public boolean isRecordedStandby() {
        return duty == Duty.STANDBY || duty == Duty.RETIRING;
    }

    public boolean isDamaged() {
        return pages == Pages.DAMAGED;
    }

    public boolean isVerified() {
        return pages == Pages.VERIFIED;
    }

    /** Returns its {@code application_name} as a standby. A server that has not read an epoch cannot confirm in it. */
    public String standbyName(long epoch) {
        return "standby_" + id.toString().replace("-", "") + "_" + epoch;
    }

    Server withAddress(ServerAddress next) {
        return new Server(id, next, duty, caughtUp, canFollow, isLeaving, suspectsPrimary, report, pages);
    }

    Server withDuty(Duty next) {
        return new Server(id, address, next, caughtUp, canFollow, isLeaving, suspectsPrimary, report, pages);
    }

    Server withCaughtUp(long epoch) {
        return new Server(id, address, duty, epoch, canFollow, isLeaving, suspectsPrimary, report, pages);
    }

    Server withCanFollow(boolean next) {
        return new Server(id, address, duty, caughtUp, next, isLeaving, suspectsPrimary, report, pages);
    }

    Server withLeaving(boolean next) {
        return new Server(id, address, duty, caughtUp, canFollow, next, suspectsPrimary, report, pages);
    }

    Server withSuspicion(boolean next) {
        return new Server(id, address, duty, caughtUp, canFollow, isLeaving, next, report, pages);
    }

    Server withPages(Pages next) {
        return new Server(id, address, duty, caughtUp, canFollow, isLeaving, suspectsPrimary, report, next);
    }

    Server withReport(OptionalLong next) {
        return new Server(id, address, duty, caughtUp, canFollow, isLeaving, suspectsPrimary, next, pages);
    }
}
