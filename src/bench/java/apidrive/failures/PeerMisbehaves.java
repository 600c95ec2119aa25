package apidrive.failures;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Disturbs all answers of one node to its peers. Clients still get correct answers. */
final class PeerMisbehaves implements Fault {
    private final String name;
    private final PeerLinks.State state;

    private PeerMisbehaves(String name, PeerLinks.State state) {
        this.name = name;
        this.state = state;
    }

    static Fault wrongBytes() {
        return new PeerMisbehaves("peer answers with wrong bytes", PeerLinks.State.GARBLED);
    }

    static Fault endlessAnswers() {
        return new PeerMisbehaves("peer answers without end", PeerLinks.State.ENDLESS);
    }

    static Fault noAnswers() {
        return new PeerMisbehaves("peer never answers", PeerLinks.State.UNANSWERED);
    }

    static Fault slowAnswers() {
        return new PeerMisbehaves("peer answers late", PeerLinks.State.SLOW);
    }

    static Fault closedConnections() {
        return new PeerMisbehaves("peer closes connections", PeerLinks.State.CLOSED);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String inject(Cluster cluster, RandomGenerator random, Duration hold) throws Exception {
        int number = Fault.randomNode(cluster, random).number();
        cluster.links().set(state, (from, to) -> to == number);
        Thread.sleep(hold.toMillis());
        cluster.links().openAll();
        return "node " + number;
    }
}
