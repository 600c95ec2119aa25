package apidrive.parser.picture;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import apidrive.common.os.OperatingSystem;
import apidrive.parser.Sandbox;
import com.google.common.base.Suppliers;

/** An optional program that turns a file into a picture or a PDF. */
public enum Converter {
    HEIF_CONVERT("heif-convert", "libheif-examples", "HEIC and AVIF photos"),
    FFMPEG("ffmpeg", "ffmpeg", "videos"),
    LIBRE_OFFICE("soffice", "libreoffice-nogui", "office files");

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

    /** Whether the program never runs unconfined. An office file needs no flaw to include other files and URLs. */
    public boolean needsSandbox() {
        return this == LIBRE_OFFICE;
    }

    /** Whether the program is installed, and has a sandbox if it always needs one. */
    public boolean isAvailable() {
        return path().isPresent() && (!needsSandbox() || Sandbox.failure().isEmpty());
    }

    /** Where the program is on the node's {@code PATH}; empty unless a parser process can see it there. */
    public Optional<Path> path() {
        return path.get();
    }

    private Optional<Path> search() {
        return OperatingSystem.findProgram(program).filter(Sandbox::shows).findFirst();
    }
}
