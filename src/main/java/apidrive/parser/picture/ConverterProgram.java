package apidrive.parser.picture;

import static apidrive.common.problem.Problem.BUSY;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.common.job.Threads;
import apidrive.parser.ExitCodes;
import apidrive.parser.UnreadableFile;

/** Runs a {@link Converter}. It inherits the memory limit of the parser process, and shares its time limits. */
record ConverterProgram(String path) {
    private static final int MAX_OUTPUT_BYTES = 16 << 20;
    private static final int EXIT_MISSING_LIBRARY = 127;

    /** Returns the standard output. Throws {@link UnreadableFile} if the program fails, and BUSY if it cannot run. */
    byte[] run(List<String> arguments, InputStream input) throws IOException {
        Process process = start(arguments);
        CompletableFuture<Void> feeding =
                CompletableFuture.runAsync(() -> feed(input, process), task -> Threads.start("feeder", task));
        byte[] output;
        try (InputStream in = process.getInputStream()) {
            output = in.readNBytes(MAX_OUTPUT_BYTES);
        } finally {
            feeding.join();  // only one thread at a time may talk to the node
        }
        int exitCode = process.onExit().join().exitValue();
        if (ExitCodes.wasKilled(exitCode) || exitCode == EXIT_MISSING_LIBRARY) {
            throw BUSY.because(path + " ended with exit code " + exitCode);
        }
        if (exitCode != 0) {
            throw UnreadableFile.damaged();
        }
        return output;
    }

    private Process start(List<String> arguments) {
        try {
            return new ProcessBuilder(Stream.concat(Stream.of(path), arguments.stream()).toList())
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException e) {
            throw BUSY.because("cannot start " + path, e);
        }
    }

    private static void feed(InputStream input, Process process) {
        try (OutputStream out = process.getOutputStream()) {
            input.transferTo(out);
        } catch (IOException e) {
            // the program has read enough; its exit code tells the outcome
        }
    }
}
