package apidrive.bench.measure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import apidrive.bench.contender.Contender;

/**
 * The result of one timed run of a contender.
 *
 * @param perSecond chunks or files per second
 * @param cpu       the CPU time used
 * @param shares    the chunks or files that each client transferred
 */
public record Turn(double perSecond, Cpu cpu, List<Long> shares) {
    /** Runs all clients of {@code contender} for {@code time}, and lets each finish its last exchange. */
    public static Turn run(Contender contender, Duration time, long... postmasters) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(contender.clients());
        List<Contender.Worker> workers = new ArrayList<>();
        try {
            Cpu.Meter meter = new Cpu.Meter(contender.servers(), postmasters);
            CountDownLatch go = new CountDownLatch(1);
            List<Future<Long>> counts = new ArrayList<>();
            for (int i = 0; i < contender.clients(); i++) {
                Contender.Worker worker = contender.worker(i);
                workers.add(worker);
                counts.add(threads.submit(loop(worker, contender.isSingleExchange() ? Duration.ZERO : time, go)));
            }
            Cpu before = meter.read();
            long began = System.nanoTime();
            go.countDown();
            List<Long> shares = new ArrayList<>();
            for (Future<Long> count : counts) {
                shares.add(count.get());
            }
            double seconds = (System.nanoTime() - began) / 1e9;
            return new Turn(sum(shares) / seconds, meter.read().minus(before), shares);
        } finally {
            threads.shutdownNow();
            for (Contender.Worker worker : workers) {
                worker.close();
            }
            contender.cleanUp();
        }
    }

    public long chunks() {
        return sum(shares);
    }

    private static long sum(List<Long> shares) {
        return shares.stream().mapToLong(Long::longValue).sum();
    }

    private static Callable<Long> loop(Contender.Worker worker, Duration time, CountDownLatch go) {
        return () -> {
            go.await();
            long until = System.nanoTime() + time.toNanos();
            long chunks = 0;
            do {
                chunks += worker.exchange();
            } while (System.nanoTime() < until && worker.hasWork());
            return chunks;
        };
    }
}
