package apidrive.common.os;

import java.io.File;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A family of operating systems. */
public enum OperatingSystem {
    LINUX, MACOS, WINDOWS, OTHER;

    /** The system that runs this process. */
    public static final OperatingSystem CURRENT = of(System.getProperty("os.name"));

    /** Returns the family for a value of the system property {@code os.name}, such as "Windows 11". */
    public static OperatingSystem of(String name) {
        return switch (name.split(" ")[0]) {
            case "Linux" -> LINUX;
            case "Mac" -> MACOS;
            case "Windows" -> WINDOWS;
            default -> OTHER;
        };
    }

    public static boolean isWindows() {
        return CURRENT == WINDOWS;
    }

    /** Returns the name of a program's file on this system. */
    public static String executable(String program) {
        return isWindows() ? program + ".exe" : program;
    }

    /** Returns the files of a program in the absolute folders of this process's {@code PATH}, in their order. */
    public static Stream<Path> findProgram(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> new File(folder, executable(program)))
                .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute()).map(File::toPath);
    }
}
