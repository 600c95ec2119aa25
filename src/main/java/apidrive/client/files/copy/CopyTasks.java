package apidrive.client.files.copy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.client.chunks.TransferOptions;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Report;
import apidrive.common.text.Formats;
import apidrive.common.wire.Document;

/** Copies the files of a command, several at a time, with one progress bar for all. */
public final class CopyTasks {
    /** Copies one file; returns false if it was there already. */
    public interface Copy {
        boolean run(Progress progress) throws IOException, InterruptedException;
    }

    private record Task(String from, String to, long bytes, Copy copy) {
    }

    private final List<Task> tasks = new ArrayList<>();
    private final AtomicLong copied = new AtomicLong();
    private final AtomicLong copiedBytes = new AtomicLong();
    private final AtomicLong present = new AtomicLong();

    public void add(Object from, Object to, long bytes, Copy copy) {
        tasks.add(new Task(from.toString(), to.toString(), bytes, copy));
    }

    /** Adds a file that cannot be copied. {@link #run} reports it and still copies the rest. */
    void addFailure(String from, String reason) {
        add(from, "", 0, _ -> {
            throw new CommandFailure(ExitCode.INCOMPLETE, reason);
        });
    }

    boolean isEmpty() {
        return tasks.isEmpty();
    }

    /** Runs all tasks; failures are reported and do not stop the others. */
    public void run(String label, TransferOptions transfer, Report report) throws InterruptedException {
        long startNanos = System.nanoTime();
        ExecutorService threads = Executors.newFixedThreadPool(transfer.connections(1));
        try (Progress progress = transfer.progress(label, tasks.stream().mapToLong(Task::bytes).sum(), 0)) {
            List<Future<?>> running = new ArrayList<>();
            for (Task task : tasks) {
                running.add(threads.submit(() -> {
                    report.attempt(task.from(), () -> run(task, progress, report));
                    return null;
                }));
            }
            for (Future<?> one : running) {
                one.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
        if (copied.get() + present.get() == 0) {
            return;
        }
        transfer.note(copied + " copied, " + Formats.bytes(copiedBytes.get()) + " in "
                + Progress.duration(Duration.ofNanos(System.nanoTime() - startNanos))
                + (present.get() == 0 ? "" : "; " + present + " already there"));
    }

    private void run(Task task, Progress progress, Report report) throws IOException, InterruptedException {
        boolean isCopied = task.copy().run(progress);
        (isCopied ? copied : present).incrementAndGet();
        copiedBytes.addAndGet(isCopied ? task.bytes() : 0);
        report.addResult(new Document().with("File", task.from()).with("Target", task.to()).with("Bytes", task.bytes())
                .with("Copied", isCopied));
    }

    static void requireRecursive(boolean isRecursive, Object folder) {
        if (!isRecursive) {
            throw new CommandFailure(ExitCode.FAILED, folder + " is a folder; -r copies it with everything in it");
        }
    }
}
