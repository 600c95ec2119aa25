package apidrive.bench.measure;

import apidrive.bench.contender.BackgroundLoad;

/** Times a piece of work. */
public final class Seconds {
    private Seconds() {
    }

    public static double of(BackgroundLoad.Work work) throws Exception {
        long began = System.nanoTime();
        work.run();
        return (System.nanoTime() - began) / 1e9;
    }
}
