package apidrive.parser;

import static apidrive.common.problem.Problem.BUSY;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

import apidrive.common.batch.Bulkhead;
import apidrive.common.os.MachineMemory;
import org.apache.commons.io.function.IOSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parser processes of a node, which start when they are needed. Requests and jobs have separate queues, so a job
 * never makes a person wait. Only a machine without spare memory has one process, in which all take turns: with
 * three, Linux would kill them. Thread-safe.
 */
public final class Parsers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Parsers.class);
    private static final int PROCESSES_FOR_REQUESTS = 2;
    private static final int PROCESSES_FOR_JOBS = 1;
    private static final int MAX_FILES_PER_PROCESS = 2_000;  // the caches of libraries only grow
    private static final String TOO_MANY = "too many files are waiting to be read";

    private final ParserLimits limits;
    private final boolean isConfined;
    private final Bulkhead requests;
    private final Bulkhead jobs = new Bulkhead(PROCESSES_FOR_JOBS, TOO_MANY);
    private final Deque<ParserProcess> idle = new ConcurrentLinkedDeque<>();  // the most recently used first
    private final List<ParserProcess> started = new ArrayList<>();
    private boolean isClosed;

    /** Confines each process in a {@link Sandbox}, if this machine can. */
    public Parsers() {
        this(ParserLimits.DEFAULT, Sandbox.failure().isEmpty(), MachineMemory.spareMib());
    }

    Parsers(ParserLimits limits, boolean isConfined, long spareMib) {
        this.limits = limits;
        this.isConfined = isConfined;
        this.requests = spareMib < 0 ? jobs : new Bulkhead(PROCESSES_FOR_REQUESTS, TOO_MANY);
        if (spareMib < 0) {
            LOG.warn("previews and background jobs share one process, because memory is short missingMib={}",
                    -spareMib);
        }
    }

    /** Whether the processes run in a {@link Sandbox}. Otherwise they have all rights of the node's user. */
    public boolean isConfined() {
        return isConfined;
    }

    /**
     * Runs a task in a parser process. The result is as untrusted as the file. Unchecked exceptions are temporary
     * failures: BUSY, and what {@code file} throws.
     *
     * @param argument for the task, at most 20,000 characters
     * @throws UnreadableFile if the file is damaged, exceeds a limit, or is refused by the task
     */
    public byte[] run(Class<? extends ParserTask> task, String argument, FileSource file) throws UnreadableFile {
        return run(requests, task, argument, file);
    }

    /** Runs a task like {@link #run}, but in the queue for jobs. */
    public byte[] runForJob(Class<? extends ParserTask> task, String argument, FileSource file) throws UnreadableFile {
        return run(jobs, task, argument, file);
    }

    /**
     * Runs a task like {@link #run}, but in a new process that sees no other file, and ends with all that the task has
     * left behind. It waits in no queue, so the caller must limit such calls.
     */
    public byte[] runAlone(Class<? extends ParserTask> task, String argument, FileSource file) throws UnreadableFile {
        return resultOf(task, () -> {
            try (ParserProcess process = start(task)) {
                return process.run(task, argument, file);
            }
        });
    }

    private byte[] run(Bulkhead processes, Class<? extends ParserTask> task, String argument, FileSource file)
            throws UnreadableFile {
        Bulkhead.Permit permit = processes.acquire();
        try (permit) {
            return resultOf(task, () -> runInAnyProcess(task, argument, file));
        }
    }

    private static byte[] resultOf(Class<? extends ParserTask> task, IOSupplier<byte[]> run) throws UnreadableFile {
        try {
            return run.get();
        } catch (UnreadableFile e) {
            throw e;
        } catch (ParserProcess.Crash _) {
            throw UnreadableFile.tooComplex();
        } catch (IOException e) {
            LOG.warn("parser process failed task={} reason={}", task.getSimpleName(), e.toString());
            throw BUSY.because("the server cannot read this file at the moment", e);
        }
    }

    /** Kills all processes. Running and later calls fail with BUSY. */
    @Override
    public synchronized void close() {
        isClosed = true;
        started.forEach(ParserProcess::close);
    }

    private byte[] runInAnyProcess(Class<? extends ParserTask> task, String argument, FileSource file)
            throws IOException {
        idle.removeIf(process -> !process.isAlive());
        ParserProcess used = idle.poll();
        if (used != null) {
            try {
                return runIn(used, task, argument, file);
            } catch (UnreadableFile | InterruptedIOException e) {
                throw e;
            } catch (IOException e) {  // earlier files may have filled its memory, or its idle time has just ended
                LOG.debug("repeating a task in a new parser process reason={}", e.toString());
            }
        }
        return runIn(start(task), task, argument, file);
    }

    private byte[] runIn(ParserProcess process, Class<? extends ParserTask> task, String argument, FileSource file)
            throws IOException {
        try {
            return process.run(task, argument, file);
        } finally {
            if (process.isAlive() && process.files() < MAX_FILES_PER_PROCESS) {
                idle.push(process);
            } else {
                process.close();
            }
        }
    }

    private synchronized ParserProcess start(Class<? extends ParserTask> task) throws IOException {
        if (isClosed) {
            throw BUSY.because("the node is stopping");
        }
        started.removeIf(process -> !process.isAlive());
        ParserProcess process = new ParserProcess(task, limits, isConfined);
        started.add(process);
        return process;
    }
}
