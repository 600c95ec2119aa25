package apidrive.bench.race;

import static java.lang.Math.floorMod;

import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;

/** Stores files with new bytes. After a turn, each client reads its last file back. */
final class Puts extends Load {
    private static final int OVERWRITTEN_FILES = 16;  // of each client

    private final boolean overwrites;

    /** With {@code overwrites}, the clients replace a few files again and again; else each file has a new name. */
    Puts(String workload, Entrant entrant, Shape shape, boolean overwrites) {
        super(workload, entrant, shape);
        this.overwrites = overwrites;
    }

    @Override
    public Worker worker(int number) throws Exception {
        return new Client(number) {
            private String lastKey;
            private long seed;

            @Override
            public int exchange() throws IOException {
                seed = ThreadLocalRandom.current().nextLong();
                String key = key(overwrites ? number * OVERWRITTEN_FILES + floorMod(seed, OVERWRITTEN_FILES) : seed);
                lastKey = null;
                files.put(key, seed);
                lastKey = key;
                return 1;
            }

            @Override
            void verify() throws IOException {
                if (lastKey != null) {
                    files.get(lastKey, seed);
                }
            }
        };
    }
}
