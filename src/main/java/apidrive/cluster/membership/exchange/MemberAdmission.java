package apidrive.cluster.membership.exchange;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.AnnouncementPolicy;
import apidrive.cluster.membership.member.MemberEntry;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Unpacker;
import apidrive.cluster.membership.swim.Swim;

/** Verifies the entries that either side of an exchange receives, and adds them to the table. Thread-safe. */
record MemberAdmission(Swim swim, MemberTable table, AnnouncementPolicy policy) {
    /** Reads and admits the peer's announcement; throws FORBIDDEN if it is rejected. */
    Announcement admitPeer(Unpacker in, long nanos) {
        Announcement other = Announcement.of(in.getBytes(Announcement.MAX_BYTES));
        if (other.sequence() > table.sequence(other.id())) {
            Announcement admitted = policy.admit(other)
                    .orElseThrow(() -> FORBIDDEN.because("the announcement of " + other.id() + " is refused"));
            swim.learn(List.of(new MemberEntry(admitted, ObservedState.ALIVE, Duration.ZERO)), true, nanos);
        }
        return other;
    }

    /** Verifies the entries that are new and adds them to the table. */
    void learn(List<MemberEntry> entries, boolean spread, long nanos) {
        List<MemberEntry> admitted = new ArrayList<>();
        for (MemberEntry entry : entries) {
            if (entry.announcement().sequence() > table.sequence(entry.announcement().id())) {
                policy.admit(entry.announcement()).ifPresent(announcement ->
                        admitted.add(new MemberEntry(announcement, entry.observed(), entry.since())));
            }
        }
        swim.learn(admitted, spread, nanos);
    }
}
