package apidrive.postgres.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

import apidrive.common.os.OperatingSystem;

/** An operating system and a processor, as the system properties {@code os.name} and {@code os.arch} name them. */
record Platform(String system, String processor) {
    static final Platform CURRENT = new Platform(System.getProperty("os.name"), System.getProperty("os.arch"));
    /** The end of each message that says that the embedded PostgreSQL cannot run here. */
    static final String USE_EXTERNAL = "name an external PostgreSQL with APIDRIVE_JDBC_URL";

    /** Opens PostgreSQL's programs, a tar.xz file. If this build lacks them, the message says what to do. */
    InputStream openArchive() throws IOException {
        String missing = "programs for " + system + " on " + processor;
        String name = archiveName()
                .orElseThrow(() -> new IOException("it has no " + missing + ", so " + USE_EXTERNAL));
        return Optional.ofNullable(Platform.class.getResourceAsStream("/postgres-" + name + ".txz")).orElseThrow(() ->
                new IOException("this WAR lacks the " + missing + ", so build it on this system, or " + USE_EXTERNAL));
    }

    /** Returns the system's name of a locale that knows the letters of all languages, which search needs. */
    String unicodeLocale() {
        return switch (OperatingSystem.of(system)) {
            case MACOS -> "UTF-8";
            case WINDOWS -> "en-US";
            case LINUX, OTHER -> "C.UTF-8";
        };
    }

    /** Returns what the programs need of the system, in words for the operator. */
    String libraries() {
        return switch (OperatingSystem.of(system)) {
            case MACOS -> "a recent macOS";
            case WINDOWS -> "the Visual C++ runtime";
            case LINUX, OTHER -> "libstdc++ and glibc 2.27 or newer, not musl";
        };
    }

    private Optional<String> archiveName() {
        return Optional.ofNullable(switch (OperatingSystem.of(system) + " " + processor) {
            case "LINUX amd64" -> "linux-x86_64";
            case "LINUX aarch64" -> "linux-arm_64";
            case "MACOS x86_64", "MACOS aarch64" -> "darwin-x86_64";  // universal programs
            case "WINDOWS amd64" -> "windows-x86_64";
            default -> null;
        });
    }
}
