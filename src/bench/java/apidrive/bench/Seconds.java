package apidrive.bench;

/** Times a piece of work. */
final class Seconds {
    private Seconds() {
    }

    static double of(BackgroundLoad.Work work) throws Exception {
        long began = System.nanoTime();
        work.run();
        return (System.nanoTime() - began) / 1e9;
    }
}
