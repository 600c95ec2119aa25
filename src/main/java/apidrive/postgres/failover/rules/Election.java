package apidrive.postgres.failover.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server.Duty;

/** Chooses the primary of the next epoch from the reports in a closed one. */
final class Election {
    /** How long a stopped primary lets the standbys report before it is chosen again. */
    private static final Duration REPORT_TIME = Duration.ofSeconds(5);
    private static final int MAX_FAILOVERS = 20;

    private final Roster closed;
    private final Server old;
    private final Roster.Ending ending;

    Election(Roster closed) {
        this.closed = closed;
        this.old = closed.primary();
        this.ending = closed.ending().orElseThrow();
    }

    /** Returns the next epoch; empty while a report is missing that could change the result. */
    Optional<Roster> decide(Duration sinceClosed, Instant time) {
        return winner(sinceClosed).map(winner -> new Roster(closed.epoch() + 1, Phase.ELECTED, closed.protection(),
                closed.servers().stream().map(server -> after(server, winner)).toList(),
                closed.waitsForLeases() || old.report().isEmpty(), Optional.empty(), failovers(winner, time)));
    }

    private Optional<Server> winner(Duration sinceClosed) {
        List<Server> standbys = closed.recordedStandbys();
        Optional<Server> again = Optional.of(old).filter(_ -> isOldPrimaryIntact());
        if (closed.protection() != Protection.FULL) {
            return again;
        }
        if (standbys.stream().anyMatch(standby -> standby.report().isEmpty())) {
            return again.filter(_ -> sinceClosed.compareTo(REPORT_TIME) >= 0);
        }
        // A sole standby could confirm nothing until the old primary is cloned again.
        boolean prefersOld = ending.cause() == Cause.RESTART && standbys.size() == 1;
        return again.filter(_ -> prefersOld).or(() -> standbys.stream().max(rank()));
    }

    /**
     * Positions of different epochs cannot be compared. The numbers of timelines can repeat, and say nothing. A
     * damaged standby wins only if it is ahead, and then hands over.
     */
    private Comparator<Server> rank() {
        return Comparator.comparingLong(Server::caughtUp).thenComparingLong(Election::position)
                .thenComparing(server -> !server.isDamaged())
                .thenComparing(server -> ending.successor().equals(Optional.of(server.id())))
                .thenComparing(server -> !server.isLeaving());
    }

    /** A standby that is ahead of its primary proves that the primary's disk has lost WAL. */
    private boolean isOldPrimaryIntact() {
        return old.report().isPresent() && closed.where(server -> server.canFollow() && server.report().isPresent()
                && position(server) > position(old)).isEmpty();
    }

    /** The old primary stays recorded: until a standby has caught up, it may be the only other with some commits. */
    private Server after(Server server, Server winner) {
        Server next = server.withSuspicion(false).withReport(OptionalLong.empty());
        if (server.equals(winner)) {
            return next.withDuty(Duty.PRIMARY).withCanFollow(true);
        }
        if (server.equals(old)) {
            next = next.withDuty(Duty.STANDBY).withCaughtUp(closed.epoch());
        }
        boolean isComparable = server.canFollow() && winner.canFollow() && server.report().isPresent();
        if (isComparable && position(server) == position(winner) && next.duty() == Duty.STANDBY) {
            return next.withCaughtUp(closed.epoch() + 1);
        }
        return winner.equals(old) ? next : next.withCanFollow(isComparable && position(server) <= position(winner));
    }

    private List<Failover> failovers(Server winner, Instant time) {
        if (winner.equals(old) && ending.cause() == Cause.RESTART) {
            return closed.failovers();
        }
        Failover latest =
                new Failover(time, closed.epoch() + 1, old.address().url(), winner.address().url(), ending.cause());
        return Stream.concat(Stream.of(latest), closed.failovers().stream()).limit(MAX_FAILOVERS).toList();
    }

    private static long position(Server server) {
        return server.report().orElseThrow();
    }
}
