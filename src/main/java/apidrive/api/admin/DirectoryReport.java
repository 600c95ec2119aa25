package apidrive.api.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.api.node.DirectoryStatusJob.Status;
import apidrive.cluster.failover.Server;
import apidrive.directory.connection.DirectoryCopies;

/**
 * Says in words how safe the names are, so that the admin page and the command line say the same. Pure.
 *
 * @param makesDumps       false in an open network
 * @param isInNodeDatabase whether the directory shares the external database of one node
 */
record DirectoryReport(Status status, FaultTolerance tolerance, boolean makesDumps, boolean isInNodeDatabase) {
    /** Dumps follow changes within an hour. */
    private static final Duration DUMP_OVERDUE = Duration.ofHours(2);
    private static final int DUMP_COPIES = 2;  // so that one outlives the server that has the directory

    /** A few words for the first line of the admin page. */
    String copies() {
        int copies = status.copies().total();
        return isAlone() ? "everything has one copy" : "names have " + count(copies, "copy", "copies");
    }

    /** Whether one machine, or one machine and its database, is all there is. */
    boolean isAlone() {
        return tolerance.network().servers() == 1 && status.copies().total() == 1;
    }

    /** Says how many machines may fail now, and when the last dump was made. */
    String summary() {
        return tolerance.sentence() + (isAlone() ? "" : " " + lastDump());
    }

    /** Returns the warnings, the gravest first. */
    List<Warning> warnings() {
        List<Warning> all = new ArrayList<>();
        if (status.lost() > 0) {
            all.add(new Warning("lost", "files unreadable",
                    count(status.lost(), "restored file lacks its bytes", "restored files lack their bytes"),
                    "No server that answers has them. Start the servers that are away; 'apidrive fsck' names the "
                    + "files."));
        }
        tolerance.group().map(DirectoryReport::standbys).orElseGet(this::replication).ifPresent(all::add);
        if (!status.copies().unsafeSettings().isEmpty()) {
            all.add(new Warning("unsafe", "unsafe database", "A power cut can lose names and accounts", "Turn on "
                    + String.join(" and ", status.copies().unsafeSettings()) + " in the database of the directory."));
        }
        if (makesDumps) {
            dump().ifPresent(all::add);
        }
        if (status.unchecked() > 0) {
            all.add(new Warning("restored", "checking restored files",
                    count(status.unchecked(), "restored file", "restored files") + " may lack copies",
                    "The servers are checking them, and make the missing copies. Keep all servers running."));
        }
        return all;
    }

    private static Optional<Warning> standbys(GroupStatus group) {
        List<Server> staying = group.staying();
        long atWork = staying.stream().filter(group::isAtWork).count();
        if (atWork == staying.size()) {
            return Optional.empty();
        }
        return Optional.of(new Warning("standby", "a copy of the names is missing",
                "Names and accounts are up to date on " + atWork + " of " + staying.size() + " servers",
                "A server that joins or comes back gets its copy by itself."));
    }

    private Optional<Warning> replication() {
        List<String> hosts = tolerance.hosts();
        DirectoryCopies copies = status.copies();
        boolean isCluster = hosts.size() > 1 || copies.standbys().orElse(1) > 0;
        if (isCluster && !copies.isSynchronous()) {
            return Optional.of(new Warning("asynchronous", "commits not synchronous",
                    "A failover can lose confirmed changes",
                    "The directory confirms changes before a standby has them. Turn on synchronous commits: "
                    + "synchronous_standby_names in PostgreSQL, or synchronous_mode_strict in Patroni."));
        }
        if (copies.standbys().isPresent() && copies.total() < hosts.size()) {
            return Optional.of(new Warning("standby", "a copy of the names is missing",
                    "Only " + copies.total() + " of " + hosts.size() + " database servers have the directory",
                    "If one more fails, changes may have to wait. Start the missing standby."));
        }
        if (isInNodeDatabase && !isCluster && !isAlone() && !tolerance.network().isOpen()) {
            return Optional.of(new Warning("unreplicated", "depends on one database",
                    "All names and accounts are in the database of " + String.join(" or ", hosts),
                    "If it fails, the whole drive stops, however many servers it has. Move the directory to the "
                    + "embedded PostgreSQL, which three full servers replicate, or to a cluster with standbys."));
        }
        return Optional.empty();
    }

    private Optional<Warning> dump() {
        boolean hasDump = status.dump().dumpedAt().isPresent();
        if (!hasDump && status.hasFiles()) {
            return dumpWarning("names have no dump", "Names and accounts have no dump yet",
                    "If the directory is lost now, so are all files. The first dump takes about a minute.");
        }
        if (status.undumpedFor().compareTo(DUMP_OVERDUE) > 0) {
            return dumpWarning("dump overdue", "Changes of the last " + span(status.undumpedFor()) + " are in no dump",
                    "If the directory is lost now, so are these changes. The job directory-dump says why it is late.");
        }
        int possible = Math.min(DUMP_COPIES, tolerance.network().servers());
        if (hasDump && status.hasFiles() && status.dump().copies() < possible) {
            return dumpWarning("dump has one copy", "The last dump is on one server only",
                    "It would be lost with that server. Check that the other servers answer and have room.");
        }
        return Optional.empty();
    }

    private static Optional<Warning> dumpWarning(String state, String title, String text) {
        return Optional.of(new Warning("dump", state, title, text));
    }

    private String lastDump() {
        if (!makesDumps) {
            return "An open network makes no dumps of the names, so keep backups.";
        }
        return status.dump().dumpedAt().map(at -> "The last dump was made " + span(Duration.between(at, status.at()))
                + " ago" + (status.dump().changedAt().isEmpty() ? ", and has all changes." : "."))
                .orElse("There is no dump yet.");
    }

    private static String span(Duration time) {
        if (time.toMinutes() < 1) {
            return "less than a minute";
        }
        if (time.toHours() < 1) {
            return count(time.toMinutes(), "minute", "minutes");
        }
        return time.toDays() < 2 ? count(time.toHours(), "hour", "hours") : time.toDays() + " days";
    }

    private static String count(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }
}
