package apidrive.client;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;

/** The value of {@code --out}. It is a folder if it ends in a slash or names an existing folder. */
record OutputPath(Path path, boolean isFolder) {
    static final OutputPath CURRENT_FOLDER = new OutputPath(Path.of(""), true);

    static OutputPath parse(String text) {
        Path path = Path.of(text);
        return new OutputPath(path, text.endsWith("/") || text.endsWith(File.separator) || Files.isDirectory(path));
    }

    /** Creates this folder if it is missing, and returns the path of a file in it. */
    Path fileInFolder(Path name) throws IOException {
        if (Files.isRegularFile(path)) {
            throw new CommandFailure(ExitCode.FAILED, path + " is not a folder");
        }
        if (!Files.isDirectory(path)) {
            Files.createDirectories(path);
        }
        return path.resolve(name);
    }
}
