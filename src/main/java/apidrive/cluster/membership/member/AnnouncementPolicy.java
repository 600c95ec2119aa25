package apidrive.cluster.membership.member;

import java.util.Optional;

/** Decides which announcements may enter the member table. Thread-safe. */
@FunctionalInterface
public interface AnnouncementPolicy {
    /** Returns the announcement to store, or an equal cached one. If it is rejected, counts that and returns empty. */
    Optional<Announcement> admit(Announcement announcement);
}
