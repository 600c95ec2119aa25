package apidrive.cluster.replication;

/** Unwinds the stack of a simulated node that has crashed, which aborts its work. */
final class Crash extends Error {
    private static final long serialVersionUID = 1;

    Crash() {
        super("the node died", null, false, false);
    }
}
