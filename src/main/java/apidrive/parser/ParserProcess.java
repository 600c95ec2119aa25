package apidrive.parser;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import apidrive.common.job.Threads;
import apidrive.common.name.Printable;
import com.google.common.util.concurrent.Uninterruptibles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's end of one parser process. It trusts no message. Only {@link #close} is thread-safe. */
final class ParserProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ParserProcess.class);

    /** The process ended while it worked on a file: it ran out of memory, or crashed. */
    static final class Crash extends IOException {
    }

    private final ParserLimits limits;
    private final Optional<ScratchFolder> folder;  // a sandbox has its own
    private final Process process;
    private final Watchdog watchdog;
    private final DataInputStream fromChild;
    private final DataOutputStream toChild;
    private int files;

    /** Starts a process that can run {@code task}, and all tasks in the WAR. */
    ParserProcess(Class<? extends ParserTask> task, ParserLimits limits, boolean isConfined) throws IOException {
        this.limits = limits;
        this.folder = isConfined ? Optional.empty() : Optional.of(ScratchFolder.forProcess());
        // A sandbox ends with the thread that started it, so that thread is the one that watches it.
        ExecutorService thread = Executors.newSingleThreadExecutor(Threads.named("apidrive-parser-watchdog"));
        try {
            this.process = Uninterruptibles.getUninterruptibly(thread.submit(() -> start(task)));
            this.watchdog = new Watchdog(process, limits);
            thread.execute(watchdog::watch);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } finally {
            thread.execute(() -> folder.ifPresent(ScratchFolder::close));
            thread.shutdown();
        }
        this.fromChild = new DataInputStream(process.getInputStream());
        this.toChild = new DataOutputStream(process.getOutputStream());
    }

    /**
     * Returns the result of a task. Throws {@link UnreadableFile}, {@link Crash}, and what {@code file} throws. Any
     * other IOException is not the file's fault. The process survives no failure but a task's own refusal.
     */
    byte[] run(Class<? extends ParserTask> task, String argument, FileSource file) throws IOException {
        files++;
        watchdog.beginFile();
        try {
            toChild.writeUTF(task.getName());
            toChild.writeUTF(argument);
            toChild.writeLong(file.size());
            toChild.flush();
            require(Message.readFrom(fromChild) == Message.STARTED, "unexpected message");
            return awaitResult(file);
        } catch (UnreadableFile e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        } finally {
            watchdog.endFile();
        }
    }

    /** Returns how many files the process has been given. */
    int files() {
        return files;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Kills the process, and waits for its end. */
    @Override
    public void close() {
        watchdog.kill();
        awaitExit();
        folder.ifPresent(ScratchFolder::close);
    }

    private Process start(Class<? extends ParserTask> task) throws IOException {
        ProcessBuilder command =
                folder.isPresent() ? ParserCommand.unconfined(task, folder.get()) : ParserCommand.confined(task);
        return command.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    private byte[] awaitResult(FileSource file) throws IOException {
        try {
            return switch (answerReads(file)) {
                case RESULT -> readResult();
                case UNREADABLE -> throw new UnreadableFile(fromChild.readUTF());
                case UNAVAILABLE -> throw new IOException(Printable.of(fromChild.readUTF()));
                case STARTED, READ -> throw new ProtocolException("unexpected message");
            };
        } catch (ProtocolException e) {
            LOG.info("parser process stopped reason={}", e.getMessage());
            close();
            throw UnreadableFile.tooComplex();
        } catch (EOFException _) {
            int exitCode = awaitExit();
            LOG.info("parser process ended exit={} out_of_time={}", exitCode, watchdog.hasExceededProcessorTime());
            if (watchdog.hasExceededProcessorTime()) {
                throw UnreadableFile.tooComplex();
            }
            throw ExitCodes.wasKilled(exitCode) ? new InterruptedIOException("the process was killed") : new Crash();
        }
    }

    /** Returns the first message that is not a read. */
    private Message answerReads(FileSource file) throws IOException {
        Message message = Message.readFrom(fromChild);
        for (long sent = 0; message == Message.READ; sent += Message.BLOCK_BYTES) {
            long from = fromChild.readLong();
            require(from >= 0 && from < file.size(), "read outside the file");
            require(sent < limits.readBytes(), "too many reads");
            sendBlock(file.ranges().read(from, Math.min(file.size(), from + Message.BLOCK_BYTES)));
            message = Message.readFrom(fromChild);
        }
        return message;
    }

    private void sendBlock(byte[] block) throws EOFException {
        try {
            toChild.write(block);
            toChild.flush();
        } catch (IOException _) {
            throw new EOFException("the process has ended");
        }
    }

    private byte[] readResult() throws IOException {
        int length = fromChild.readInt();
        require(length >= 0 && length <= ParserTask.MAX_RESULT_BYTES, "result too large");
        byte[] result = new byte[length];
        fromChild.readFully(result);
        return result;
    }

    private int awaitExit() {
        return process.onExit().join().exitValue();
    }

    private static void require(boolean condition, String violation) throws ProtocolException {
        if (!condition) {
            throw new ProtocolException(violation);
        }
    }
}
