package apidrive.client.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import apidrive.client.chunks.TransferOptions;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;

/** Reports the result for each file on stdout: as a line of text, or in one JSON object at the end. Thread-safe. */
public final class Report {
    /** The work of a command on one file. */
    public interface Step {
        void run() throws IOException, InterruptedException;
    }

    public static final String BROKEN_LINK = "a symbolic link whose target does not exist";

    private final TransferOptions transfer;
    private final List<Object> files = new ArrayList<>();
    private int exitCode = ExitCode.DONE;

    public Report(TransferOptions transfer) {
        this.transfer = transfer;
    }

    /** Runs a step. A failure is reported and sets the exit code, but does not stop later steps. */
    public void attempt(String file, Step step) throws InterruptedException {
        try {
            step.run();
        } catch (CommandFailure e) {
            addFailure(file, e.exitCode(), e.getMessage());
        } catch (ProblemException e) {
            addFailure(file, ExitCode.FAILED, e.detail());
        } catch (IOException e) {
            addFailure(file, ExitCode.FAILED, describe(e));
        }
    }

    /** Reports a result: {@code document} with {@code --json}, otherwise {@code line}. */
    public synchronized void addResult(Document document, String line, int code) {
        files.add(document);
        exitCode = ExitCode.worse(exitCode, code);
        if (!transfer.isJson()) {
            transfer.out().println(line);
        }
    }

    /** Reports a result that only {@code --json} shows. */
    public synchronized void addResult(Document document) {
        files.add(document);
    }

    /** Reports a file that is left out on purpose, as a note and in the JSON object. This is not a failure. */
    public synchronized void addSkipped(String file, String reason) {
        files.add(new Document().with("File", file).with("Skipped", reason));
        transfer.note("skipped " + file + ": " + reason);
    }

    public synchronized boolean hasFailures() {
        return exitCode != ExitCode.DONE;
    }

    /** Prints the JSON object, if requested; returns the command's exit code. */
    public synchronized int finish() {
        if (transfer.isJson()) {
            Document result = new Document().with("Files", files).with("ExitCode", exitCode);
            transfer.out().println(Table.json(result));
        }
        return exitCode;
    }

    public static String describe(IOException failure) {
        if (failure instanceof NoSuchFileException missing) {
            return missing.getFile() != null && isBrokenLink(Path.of(missing.getFile()))
                    ? missing.getFile() + " is " + BROKEN_LINK : "there is no file " + failure.getMessage();
        }
        if (failure instanceof AccessDeniedException) {
            return "access to " + failure.getMessage() + " is denied";
        }
        if (failure instanceof FileAlreadyExistsException) {
            return failure.getMessage() + " already exists with different content; --force replaces it";
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    public static boolean isBrokenLink(Path path) {
        return Files.isSymbolicLink(path) && Files.notExists(path);
    }

    /** Reports a failure on stderr and in the JSON object, and sets the exit code. */
    public synchronized void addFailure(String file, int code, String message) {
        files.add(new Document().with("File", file).with("Error", message));
        exitCode = ExitCode.worse(exitCode, code);
        transfer.error(file + ": " + message);
    }
}
