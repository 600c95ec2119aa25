package apidrive.client.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.http.Http;
import apidrive.common.tree.TagHasher;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code cat}: writes files of the drive to standard output. */
@Command(name = "cat", footerHeading = "%nExample:%n",
    description = "Writes files of the drive to standard output, one after another.",
    footer = "  apidrive cat drive:/logs/today.txt | grep error")
public final class CatCommand extends Subcommand {
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(10);  // if the server stops answering

    @Parameters(paramLabel = "PATH", arity = "1..*", description = "The files, such as drive:/logs/today.txt.")
    private List<DrivePath> paths;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        try (Http http = drive.http()) {
            DriveFiles files = drive.files(http);
            return drive.forEach(paths, path -> write(path, files));
        }
    }

    private void write(DrivePath path, DriveFiles files) throws IOException, InterruptedException {
        DriveFile file = files.require(path);
        if (file.isFolder()) {
            throw new CommandFailure(ExitCode.FAILED, path + " is a folder; apidrive ls lists it");
        }
        file.encodingNote().ifPresent(err()::println);
        FileHash expected = file.hash();
        TagHasher hasher = new TagHasher(expected.partSizes());
        files.reader(RETRY_TIMEOUT).read(path, file, 0, bytes -> write(bytes, hasher));
        if (!hasher.tag().equals(expected.tag())) {
            throw new CommandFailure(ExitCode.FAILED, path + ": the bytes that arrived are damaged");
        }
    }

    private static void write(ByteBuffer bytes, TagHasher hasher) throws IOException {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        hasher.write(copy);
        System.out.write(copy);
        if (System.out.checkError()) {
            throw new IOException("standard output was closed");
        }
    }
}
