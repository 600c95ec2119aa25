package apidrive.parser.picture;

import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.os.OperatingSystem;
import com.google.common.base.Suppliers;

/** An optional program that turns a file into a picture. */
public enum Converter {
    HEIF_CONVERT("heif-convert", "libheif-examples", "HEIC and AVIF photos"),
    FFMPEG("ffmpeg", "ffmpeg", "videos");

    private static final long SEARCH_INTERVAL_SECONDS = 10;  // a listing asks once for each file

    private final String program;
    private final String debianPackage;
    private final String files;
    private final Supplier<Optional<Path>> path =
            Suppliers.memoizeWithExpiration(this::search, SEARCH_INTERVAL_SECONDS, TimeUnit.SECONDS);

    Converter(String program, String debianPackage, String files) {
        this.program = program;
        this.debianPackage = debianPackage;
        this.files = files;
    }

    public String program() {
        return program;
    }

    public String debianPackage() {
        return debianPackage;
    }

    /** The files that need the program, in words for a person. */
    public String files() {
        return files;
    }

    /** Where the program is on the node's {@code PATH}; empty if it is not installed. */
    public Optional<Path> path() {
        return path.get();
    }

    private Optional<Path> search() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> new File(folder, OperatingSystem.executable(program)))
                .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute()).map(File::toPath).findFirst();
    }
}
