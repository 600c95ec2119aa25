package apidrive.piece;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

import apidrive.common.job.Futures;
import apidrive.common.job.Job;
import apidrive.common.job.Threads;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;

/**
 * A job with one task for each space or store. Tasks run on their own threads and take turns, and one owner gets at
 * most half of the threads. So one user's slow stores do not hold up the others.
 *
 * @param <K> identifies a space or a store
 */
final class ParallelJob<K> implements Job {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration TURN = Duration.ofMinutes(1);  // then a busy task gives up its thread
    private static final Duration MAX_SLEEP = Duration.ofMillis(500);  // for a longer pause, too
    private static final Duration RETRY = Duration.ofSeconds(10);

    /** The work for one space or store. One thread at a time calls it. */
    @FunctionalInterface
    interface Task {
        /** Does a limited amount of work; returns how long to wait before the next step. */
        Duration step(Instant now);
    }

    /** The name and purpose of a job, and how many of its tasks may run at the same time. */
    record Settings(String name, String description, int maxRunning) {
    }

    /** {@code dueAt} completes when the task's turn ends, with the time of its next turn. */
    private record Turn(Task task, Object owner, CompletableFuture<Instant> dueAt) {
        Turn next(CompletableFuture<Instant> nextDueAt) {
            return new Turn(task, owner, nextDueAt);
        }
    }

    private final Settings settings;
    private final Function<Instant, Map<K, ?>> keys;
    private final Function<K, Task> newTask;
    private final Executor executor;
    private final InstantSource clock;
    private final Map<K, Turn> turns = new HashMap<>();

    private Instant lastStep = Instant.MIN;

    /** {@code keys} returns the spaces or stores that need a task at the given time, each with its owner. */
    ParallelJob(Settings settings, Function<Instant, Map<K, ?>> keys, Function<K, Task> newTask,
            Executor executor, InstantSource clock) {
        this.settings = settings;
        this.keys = keys;
        this.newTask = newTask;
        this.executor = executor;
        this.clock = clock;
    }

    @Override
    public String name() {
        return settings.name();
    }

    @Override
    public String description() {
        return settings.description();
    }

    /** Starts the tasks that have waited longest. Throws what a task has thrown since the last step. */
    @Override
    public Duration step(Instant now) {
        Map<K, ?> wanted = keys.apply(now);
        List<K> failed = turns.keySet().stream().filter(key -> turns.get(key).dueAt().isCompletedExceptionally())
                .toList();
        List<Turn> failures = failed.stream().map(key -> setDue(key, now.plus(RETRY))).toList();
        turns.entrySet().removeIf(turn -> !wanted.containsKey(turn.getKey()) && turn.getValue().dueAt().isDone());
        wanted.forEach((key, owner) -> turns.computeIfAbsent(key,
                _ -> new Turn(newTask.apply(key), owner, CompletableFuture.completedFuture(Instant.MIN))));
        if (now.plus(RETRY).isBefore(lastStep)) {  // the clock was set back, and repairs must not wait for it
            turns.keySet().stream().filter(key -> dueAt(key).isBefore(Instant.MAX)).toList()
                    .forEach(key -> setDue(key, now));
        }
        lastStep = now;
        startDue(now);
        failures.forEach(turn -> Futures.join(turn.dueAt()));
        return INTERVAL;
    }

    private void startDue(Instant now) {
        Multiset<Object> running = HashMultiset.create();
        turns.values().stream().filter(turn -> !turn.dueAt().isDone()).map(Turn::owner).forEach(running::add);
        List<K> due = turns.keySet().stream().filter(key -> !dueAt(key).isAfter(now))
                .sorted(Comparator.comparing(this::dueAt)).toList();
        for (K key : due) {
            Object owner = turns.get(key).owner();
            if (running.size() < settings.maxRunning() && 2 * running.count(owner) < settings.maxRunning()) {
                start(key);
                if (!turns.get(key).dueAt().isDone()) {
                    running.add(owner);
                }
            }
        }
    }

    /** Returns the turn that this replaces. */
    private Turn setDue(K key, Instant at) {
        return turns.put(key, turns.get(key).next(CompletableFuture.completedFuture(at)));
    }

    private Instant dueAt(K key) {
        return turns.get(key).dueAt().exceptionally(_ -> Instant.MAX).getNow(Instant.MAX);
    }

    private void start(K key) {
        Task task = turns.get(key).task();
        turns.put(key, turns.get(key).next(CompletableFuture.supplyAsync(() -> run(task), executor)));
    }

    private Instant run(Task task) {
        long start = System.nanoTime();
        Duration wait = task.step(clock.instant());
        while (wait.compareTo(MAX_SLEEP) <= 0 && System.nanoTime() - start < TURN.toNanos() && Threads.sleep(wait)) {
            wait = task.step(clock.instant());
        }
        return clock.instant().plus(wait);
    }
}
