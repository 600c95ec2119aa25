package apidrive.cluster.replication;

/**
 * The probability of each fault per call, in one simulation.
 *
 * @param lost       the request never arrives
 * @param answerLost the request is executed, but the response is lost
 * @param twice      the request is executed twice
 * @param late       the caller times out, and the request is executed up to a minute later
 * @param refused    the receiver is too busy
 * @param slow       the call takes up to several seconds, while other events happen
 * @param garbled    one byte of the response is corrupted
 * @param crash      the caller crashes just before the call, or the receiver just after executing it
 */
record Faults(double lost, double answerLost, double twice, double late, double refused, double slow, double garbled,
        double crash) {
    static final Faults NONE = new Faults(0, 0, 0, 0, 0, 0, 0, 0);

    /** Draws random probabilities. */
    static Faults draw(Timeline timeline) {
        double severity = timeline.chance(0.2) ? 0 : timeline.random.nextDouble() * 0.12;
        return new Faults(rate(timeline, severity), rate(timeline, severity), rate(timeline, severity),
                rate(timeline, severity),
                rate(timeline, severity), rate(timeline, severity), rate(timeline, severity / 4),
                rate(timeline, severity / 20));
    }

    private static double rate(Timeline timeline, double max) {
        return timeline.chance(0.5) ? max * timeline.random.nextDouble() : 0;
    }
}
