package apidrive.api.admin.health;

import java.util.List;
import java.util.Optional;

import apidrive.api.admin.MetricHistory;
import apidrive.chunk.Slots;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.ServerState;
import apidrive.common.health.Check;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.Disk;
import apidrive.common.text.Phrases;

/** The checks that a server makes of itself. {@code server} is its host and port. Pure. */
public record ServerChecks(String server) {
    private static final double NEARLY_FULL = 0.9;
    private static final int RECENT_SAMPLES = 60;  // five minutes
    private static final int FAILED_SAMPLES = 6;  // a busy server refuses requests now and then, and clients retry

    /** The free space of an external PostgreSQL cannot be measured; only a refused write shows that it is full. */
    public Check disk(Disk.State state) {
        String advice = "A server with a full disk stores no new files or copies. Give its database more disk space, "
                + "or delete large files and empty the trash. Never delete files of PostgreSQL.";
        return switch (state) {
            case FULL -> Check.critical("The disk of " + server + " is full", advice);
            case LOW -> Check.warning("The disk of " + server + " is nearly full", advice);
            case OK -> Check.ok("The disk has room");
            case UNKNOWN -> Check.ok("The database accepts writes; its free disk space cannot be measured");
        };
    }

    /** A server that takes no new chunks needs no free slots. */
    public Check slots(Slots slots, boolean offersRoom) {
        if (!offersRoom || slots.used() < NEARLY_FULL * slots.total()) {
            return Check.ok("There are enough free slots");
        }
        String advice = "Delete files, add a server, or raise APIDRIVE_SLOTS if its disk has room.";
        return slots.free() <= 0 ? Check.critical("Server " + server + " is full", advice)
                : Check.warning("Server " + server + " is nearly full", advice);
    }

    public Check chunks(long damaged) {
        return damaged == 0 ? Check.ok("No chunk was found damaged")
                : Check.warning(Phrases.count(damaged, "chunk is", "chunks are") + " damaged on " + server,
                        "A good copy on another server replaces a damaged one. If there is none, 'apidrive fsck' "
                        + "names the files to upload again.");
    }

    public Check database(List<String> unsafeSettings) {
        return unsafeSettings.isEmpty() ? Check.ok("The database answers, and flushes each commit")
                : Check.warning("A power cut can lose files on " + server,
                        "Turn on " + String.join(" and ", unsafeSettings) + " in the settings of its PostgreSQL.");
    }

    /** {@code failure} says why this server's PostgreSQL for the embedded directory does not work. */
    public Check directoryServer(Optional<String> failure) {
        return failure.map(cause -> Check.warning("The copy of the directory on " + server + " does not work",
                        Phrases.sentence(cause) + " The server keeps trying. Its log has the details."))
                .orElse(Check.ok("No copy of the directory reports a failure"));
    }

    public Check jobs(List<JobRunner.Status> jobs) {
        List<JobRunner.Status> failed = jobs.stream().filter(job -> job.lastError().isPresent()).toList();
        if (failed.isEmpty()) {
            return Check.ok("No job has failed");
        }
        String others = failed.size() == 1 ? "" : " and " + Phrases.count(failed.size() - 1, "other", "others");
        return Check.warning("The job “" + failed.get(0).name() + "”" + others + " failed on " + server,
                "The server tries again within a minute. The error was: " + failed.get(0).lastError().orElseThrow());
    }

    /** {@code samples} are ordered by time, the oldest first. */
    public Check requests(List<MetricHistory.Sample> samples) {
        long failed = samples.stream().skip(Math.max(0, samples.size() - RECENT_SAMPLES))
                .filter(sample -> sample.failures() > 0).count();
        return failed < FAILED_SAMPLES ? Check.ok("Requests succeed")
                : Check.warning("Requests to " + server + " kept failing in the last five minutes",
                        "The server was too busy, or had an error that its log describes.");
    }

    /** {@code mismatch} describes a peer whose version or settings do not fit this server's. */
    public Check membership(AnnouncedState state, Optional<String> mismatch) {
        if (state != AnnouncedState.ACTIVE) {
            String verb = state == AnnouncedState.LEFT ? " has " : " is ";
            return Check.warning("Server " + server + verb + ServerState.of(state).text(),
                    "It stores no new files, until you make it active on its admin page.");
        }
        return mismatch.map(cause -> Check.warning("A server is incompatible with " + server, Phrases.sentence(cause)))
                .orElse(Check.ok("The server is active"));
    }
}
