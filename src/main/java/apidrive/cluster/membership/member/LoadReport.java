package apidrive.cluster.membership.member;

/**
 * A node's report of its own load. It is unsigned, so no file may depend on it.
 *
 * @param slotsUsed slots in use, from 0
 * @param load the share of its capacity in use, 0 for idle; above 1 it is overloaded
 * @param lacking the number of under-replicated chunks. If several nodes count a chunk, each reports a fraction of it,
 *         so the sum over all nodes is the true total
 * @param isLowOnSpace whether its slots or its disk are nearly full
 */
public record LoadReport(long slotsUsed, float load, float lacking, boolean isLowOnSpace) {
    /** The report of a node that has measured nothing. */
    public static final LoadReport NONE = new LoadReport(0, 0, 0, false);

    public LoadReport {
        slotsUsed = Math.max(0, slotsUsed);
        load = load >= 0 ? load : 0;
        lacking = lacking >= 0 ? lacking : 0;
    }
}
