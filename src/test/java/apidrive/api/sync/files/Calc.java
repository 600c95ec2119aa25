package apidrive.api.sync.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import apidrive.testing.Programs;
import com.google.common.io.Resources;

/** A real LibreOffice Calc, which {@code calc.py} operates. */
final class Calc {
    private final Process script;
    private final Writer commands;
    private final BufferedReader answers;

    /**
     * Starts it with a new profile in {@code home}, and waits for it: two that start together as root can crash. Skips
     * the test unless Debian's packages are installed.
     */
    Calc(Path home) throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/uno.py"))
                && Files.exists(Path.of("/usr/bin/localc")), "libreoffice-calc or python3-uno is missing");
        ProcessBuilder python = new ProcessBuilder("/usr/bin/python3", "-c",
                Resources.toString(Resources.getResource(Calc.class, "calc.py"), UTF_8), home.toString());
        python.environment().clear();
        python.environment().put("HOME", home.toString());
        python.environment().put("PATH", "/usr/bin:/bin");
        python.environment().put("LANG", "C.UTF-8");
        this.script = Programs.start(python);
        this.commands = script.outputWriter(UTF_8);
        this.answers = script.inputReader(UTF_8);
        Objects.requireNonNull(answers.readLine(), "LibreOffice has not started");
    }

    /** Runs a command, and returns the dialogs that it has caused, followed by its result. */
    String run(String command) throws IOException {
        commands.append(command).append('\n').flush();
        return Objects.requireNonNull(answers.readLine(), "LibreOffice has ended");
    }

    void quit() throws IOException, InterruptedException {
        commands.close();
        if (!script.waitFor(1, TimeUnit.MINUTES)) {
            script.descendants().forEach(ProcessHandle::destroyForcibly);
            script.destroyForcibly();
        }
    }
}
