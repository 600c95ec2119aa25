package apidrive.common.placement;

/** The finalizer of SplitMix64 (Steele, Lea, Flood 2014). All nodes must compute the same values. */
public final class SplitMix64 {
    private SplitMix64() {
    }

    /** Spreads the bits of a value evenly. */
    public static long mix(long value) {
        long first = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        long second = (first ^ first >>> 27) * 0x94D049BB133111EBL;
        return second ^ second >>> 31;
    }
}
