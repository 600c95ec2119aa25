package apidrive.parser;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The node's Java, with the limits on memory of a parser process, and without the node's environment. */
final class LimitedJava {
    private static final int HEAP_MIB = 320;
    /** Includes the heap and the memory of native decoders. A program that the process starts inherits the limit. */
    private static final int MEMORY_MIB = 768;
    private static final Path SHELL = Path.of("/bin/sh");
    /** Also forbids core dumps, and makes Linux end this process rather than the node if memory runs out. */
    private static final String SET_LIMITS = "ulimit -d " + MEMORY_MIB * 1_024
            + "; ulimit -c 0; echo 1000 > /proc/self/oom_score_adj; exec \"$@\"";
    private static final List<String> OPTIONS = List.of("-Xms32m", "-Xmx" + HEAP_MIB + "m", "-XX:MaxMetaspaceSize=96m",
            "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
            "-XX:-ShrinkHeapInSteps", "-Djava.awt.headless=true", "-Dfile.encoding=UTF-8",
            // The standard output is only for messages, and a crash report would hold parts of the file.
            "-Xlog:disable", "-XX:+DisplayVMOutputToStderr", "-XX:+SuppressFatalErrorMessage",
            // No library may load what a file refers to, or create objects from its bytes.
            "-Djavax.xml.accessExternalDTD=", "-Djavax.xml.accessExternalSchema=",
            "-Djavax.xml.accessExternalStylesheet=", "-Djdk.serialFilter=!*");

    private LimitedJava() {
    }

    /** Returns the command. {@code prefix} is empty, or a program with options that runs the rest. */
    static ProcessBuilder command(List<String> prefix, List<String> arguments) {
        List<String> command = new ArrayList<>();
        if (Files.isExecutable(SHELL)) {
            command.addAll(List.of(SHELL.toString(), "-c", SET_LIMITS, "apidrive-parser"));
        }
        command.addAll(prefix);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().put("LC_ALL", "C.UTF-8");  // the class path may have other characters than ASCII
        return builder;
    }
}
