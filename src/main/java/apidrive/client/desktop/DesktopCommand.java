package apidrive.client.desktop;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.LocalArguments;
import apidrive.client.cli.Report;
import apidrive.client.cli.Subcommand;
import apidrive.common.os.DiskFiles;
import apidrive.common.text.Formats;
import apidrive.common.wire.DesktopProtocol;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code member}: lends disk space until the process ends or its thread is interrupted. Killing it is safe. */
@Command(name = "member",
    description = {"Lends disk space of this computer to your drive, until you stop it.",
        "The first start asks for your password, registers the member, and saves its identity in DIR. Later starts "
            + "need only --path and --size."})
public final class DesktopCommand extends Subcommand {
    private static final String LOCK_FILE = "member.lock";

    @Mixin
    private DesktopSettings settings;

    @Mixin
    private Registration registration;

    @Override
    public Integer call() throws ExecutionException {
        LocalArguments.require(spec, "it lends a folder of this computer");
        try {
            lend(settings.path(), settings.size(), out());
        } catch (FileAlreadyExistsException e) {
            throw new CommandFailure(ExitCode.FAILED, e.getFile() + " is not a folder");
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, Report.describe(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.DONE;
    }

    private void lend(Path folder, long size, PrintWriter out)
            throws IOException, InterruptedException, ExecutionException {
        if (settings.guid().isPresent() && Files.notExists(folder)) {  // in a new folder, all pieces would seem lost
            throw new CommandFailure(ExitCode.FAILED,
                    folder + " does not exist; mount its disk, or create the folder if the member is new");
        }
        try (FileChannel lock = FileChannel.open(Files.createDirectories(folder).resolve(LOCK_FILE), CREATE, WRITE)) {
            if (!DiskFiles.tryLock(lock)) {
                throw new CommandFailure(ExitCode.FAILED, "another member is running in " + folder);
            }
            DesktopIdentity identity = registration.identity(settings, folder, out);
            PieceFolder pieces = new PieceFolder(createPieceFolder(folder, identity), size);
            DesktopProtocol.Stat stat = pieces.stat();
            out.println("lending " + Formats.bytes(size) + " in " + folder + ", " + Formats.bytes(stat.used())
                    + " used" + (stat.capacity() < size ? "; the disk has room for " + Formats.bytes(stat.capacity())
                    : ""));
            new ServerLinks(folder, identity, pieces, out).run();
        }
    }

    /** A member that acts as Cloudstrype's client uses that client's folder, so it can continue with its pieces. */
    private static Path createPieceFolder(Path folder, DesktopIdentity identity) throws IOException {
        return DurableFiles.createFolder(identity.isExtended() ? folder.resolve("pieces")
                : DurableFiles.createFolder(folder.resolve(".cloudstrype")).resolve(identity.guid().toString()));
    }
}
