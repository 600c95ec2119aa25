package apidrive.peer.member;

/**
 * A node's report of its own load. It is unsigned, so use it only for display and for breaking ties.
 *
 * @param slotsUsed slots in use, from 0
 * @param load the share of its capacity in use, 0 for idle; above 1 it is overloaded
 * @param lacking chunks with fewer copies than wanted. A chunk that several nodes count is a fraction on each: the
 *         sum over all nodes is the number of chunks
 */
public record LoadReport(long slotsUsed, float load, float lacking) {
    /** The report of a node that has measured nothing. */
    public static final LoadReport NONE = new LoadReport(0, 0, 0);

    public LoadReport {
        slotsUsed = Math.max(0, slotsUsed);
        load = load >= 0 ? load : 0;
        lacking = lacking >= 0 ? lacking : 0;
    }
}
