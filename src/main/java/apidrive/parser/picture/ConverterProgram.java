package apidrive.parser.picture;

import static apidrive.common.problem.Problem.BUSY;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import apidrive.common.job.Threads;
import apidrive.parser.ExitCodes;
import apidrive.parser.ProcessTree;
import apidrive.parser.UnreadableFile;
import org.apache.commons.io.FileUtils;

/** Runs a {@link Converter}. It inherits the memory limit of the parser process, and shares its time limits. */
record ConverterProgram(String path, long maxScratchBytes, Map<String, String> environment) {
    private static final int MAX_OUTPUT_BYTES = 16 << 20;
    private static final Set<Integer> EXIT_CANNOT_START = Set.of(126, 127);  // of nice, and of the dynamic linker
    /** heif-convert starts further threads for each level of nested grids, and has no option against that. */
    private static final List<String> LOW_PRIORITY = Stream.of("/usr/bin/nice", "/bin/nice")
            .filter(nice -> Files.isExecutable(Path.of(nice))).limit(1).toList();
    private static final long MAX_SCRATCH_BYTES = 96 << 20;  // one HEIC file can hold thousands of pictures
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);
    /** A program hangs if it has all its input, and uses no processor time for this long. */
    private static final long CHECKS_UNTIL_HUNG = Duration.ofSeconds(15).dividedBy(CHECK_INTERVAL);
    private static final Executor NEW_THREAD = task -> Threads.start("pipe", task);

    ConverterProgram(String path) {
        this(path, MAX_SCRATCH_BYTES, Map.of());
    }

    /** Returns the standard output. Throws {@link UnreadableFile} if the program fails, and BUSY if it cannot run. */
    byte[] run(List<String> arguments, InputStream input) throws IOException {
        Process process = start(arguments);
        CompletableFuture<Void> feeding = CompletableFuture.runAsync(() -> feed(input, process), NEW_THREAD);
        CompletableFuture<byte[]> output = CompletableFuture.supplyAsync(() -> readOutput(process), NEW_THREAD);
        try {
            awaitExit(process, feeding);
        } finally {
            new ProcessTree(process).kill();
            feeding.join();  // only one thread at a time may talk to the node
        }
        int exitCode = process.exitValue();
        if (ExitCodes.wasKilled(exitCode) || EXIT_CANNOT_START.contains(exitCode)) {
            throw BUSY.because(path + " ended with exit code " + exitCode);
        }
        if (exitCode != 0) {
            throw new UnreadableFile("This file is damaged, too large, or in a variant that the server cannot read");
        }
        return output.join();
    }

    private Process start(List<String> arguments) {
        try {
            ProcessBuilder command = new ProcessBuilder(
                    Stream.of(LOW_PRIORITY, List.of(path), arguments).flatMap(List::stream).toList());
            command.environment().putAll(environment);
            return command.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException e) {
            throw BUSY.because("cannot start " + path, e);
        }
    }

    private void awaitExit(Process process, CompletableFuture<Void> feeding) throws UnreadableFile {
        Optional<Duration> earlierTime = Optional.empty();
        for (int check = 1; process.isAlive(); check++) {
            if (check % CHECKS_UNTIL_HUNG == 0 && feeding.isDone()) {
                Optional<Duration> time = new ProcessTree(process).processorTime();
                if (time.isPresent() && time.equals(earlierTime)) {
                    throw UnreadableFile.tooComplex();
                }
                earlierTime = time;
            }
            if (sizeOf(FileUtils.getTempDirectory()) > maxScratchBytes) {
                throw UnreadableFile.tooComplex();
            }
            Threads.sleep(CHECK_INTERVAL);
        }
    }

    /** Unlike the methods of FileUtils, this one does not fail when the program deletes a file meanwhile. */
    private static long sizeOf(File file) {
        File[] children = FileUtils.isSymlink(file) ? null : file.listFiles();
        return children == null ? file.length() : Stream.of(children).mapToLong(ConverterProgram::sizeOf).sum();
    }

    private static byte[] readOutput(Process process) {
        try (InputStream in = process.getInputStream()) {
            return in.readNBytes(MAX_OUTPUT_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void feed(InputStream input, Process process) {
        try (OutputStream out = process.getOutputStream()) {
            input.transferTo(out);
        } catch (IOException _) {
            // the program has read enough; its exit code tells the outcome
        }
    }
}
