package apidrive.backup.recovery;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

import apidrive.client.cli.Progress;
import apidrive.common.config.TemporaryFiles;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.SqlFailure;
import apidrive.common.text.Formats;
import apidrive.directory.dumps.Adoption;
import apidrive.directory.dumps.Dump;
import apidrive.directory.dumps.DumpRestore;
import apidrive.directory.dumps.DumpWriter;
import apidrive.directory.dumps.LostChanges;
import apidrive.directory.dumps.NetworkDumps;
import apidrive.directory.dumps.SignedDump;
import apidrive.postgres.database.DirectoryLocation;
import apidrive.postgres.embedded.EmbeddedDirectory;
import apidrive.postgres.embedded.Maintenance;

/**
 * Restores a dump over the present directory, wherever that is. If none answers, the dump goes into the configured
 * database, or else onto this machine, as the directory of a lone node.
 */
public final class DirectoryRestore {
    private final DirectoryTool tool;
    private final DirectoryLocation location;
    private final PrintWriter out;

    public DirectoryRestore(DirectoryTool tool) {
        this.tool = tool;
        this.location = tool.location();
        this.out = tool.out();
    }

    /**
     * Restores the dump with this id, or else the newest. Says first what will be lost, and goes on only if
     * {@code isConfirmed}. Throws {@link IllegalStateException} with a message for the operator.
     */
    public void run(Optional<String> id, BooleanSupplier isConfirmed) {
        if (!location.canEmbed() && new EmbeddedDirectory(tool.config().data()).group().isPresent()
                && tool.isStalledGroup()) {
            throw new IllegalStateException("This node has an embedded directory. Add --directory-embedded true.");
        }
        Optional<FormerDirectory> former = dumpFormer();
        NetworkDumps network = tool.askNodes();
        SignedDump dump = id.map(text -> find(network, text)).orElseGet(() -> newest(network));
        tool.requireOwn(dump.directory());
        try {
            Path file = TemporaryFiles.createFile();
            try {
                download(network, dump, file);
                DumpRestore rows = new DumpRestore(new Dump(file, tool.masterKey()));
                tool.database().run(rows::requireKnownVersion);
                boolean isStalled = tool.isStalledGroup();
                boolean isPresent = !isStalled && isPresent(dump);
                if (!isPresent) {
                    requireUnused(network, isStalled);
                }
                describeLoss(dump, isPresent);
                if (id.isPresent()) {  // bytes are kept for the newest dump, whatever its age
                    warnOfAge(dump);
                }
                if (isStalled && new EmbeddedDirectory(tool.config().data()).exists()) {
                    out.println("This machine has a copy of the directory, which will be set aside. It is probably "
                            + "later than the dump: 'apidrive directory take-over' uses it instead.");
                }
                if (!isConfirmed.getAsBoolean()) {
                    throw new IllegalStateException("Nothing was restored. Answer yes, or add --yes.");
                }
                if (!isPresent) {
                    requireUnused(network, isStalled);  // the question may have been open for long
                }
                former.ifPresent(FormerDirectory::retire);
                try (Maintenance maintenance = isStalled ? Maintenance.begin(tool.config().data()) : null) {
                    restore(dump, rows, isPresent, network);
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void download(NetworkDumps network, SignedDump dump, Path file) throws IOException {
        try (Progress progress = progress("fetch the dump", dump)) {
            if (!network.download(dump, file, progress::advance)) {
                throw new IllegalStateException("No server that answers has an intact copy of the dump " + dump.id()
                        + ". Start the other servers, or choose another from 'apidrive directory dumps'.");
            }
        }
    }

    /** Prints a line every ten seconds, so a short restore shows none. */
    private Progress progress(String label, SignedDump dump) {
        return new Progress(out, false, false, label, dump.size(), 0);
    }

    /** Makes the present state of a directory that is to move into the embedded PostgreSQL the newest dump. */
    private Optional<FormerDirectory> dumpFormer() {
        Optional<FormerDirectory> former = tool.config().directory().isEmbedded() ? FormerDirectory.in(tool.database())
                : Optional.empty();
        former.ifPresent(directory -> out.println("The directory in this node's own database is in the dump "
                + new DumpWriter(directory.database(), tool.masterKey(), tool.localDumps()).dumpIfChanged().id()
                + "."));
        return former;
    }

    /** A restore here would replace a working directory without a dump of it. */
    private void requireUnused(NetworkDumps network, boolean isStalled) {
        List<URI> voters = isStalled ? tool.nodes().runningVoters() : List.of();
        if (voters.size() > 1) {
            throw new IllegalStateException("Several servers of the directory run, so it may only be failing over: "
                    + voters + ". Wait a minute. If it does not come back, stop all others, and run this again.");
        }
        tool.nodes().usingDirectory(network).ifPresent(url -> {
            throw new IllegalStateException("The directory still works for " + url + ". Run this command there. To "
                    + "move the directory to this machine, stop the nodes that use it first.");
        });
    }

    private static SignedDump find(NetworkDumps network, String id) {
        return network.dumps().stream().filter(dump -> dump.id().equals(id)).findFirst().orElseThrow(() ->
                new IllegalStateException("There is no dump " + id + ". 'apidrive directory dumps' lists them."));
    }

    private SignedDump newest(NetworkDumps network) {
        List<SignedDump> dumps = network.dumps();
        if (dumps.stream().map(SignedDump::directory).distinct().count() > 1) {
            throw new IllegalStateException("There are dumps of several directories. Choose one from 'apidrive "
                    + "directory dumps' with --dump ID.");
        }
        if (network.hasLaterDumpOfOtherKey()) {
            throw new IllegalStateException("The newest dumps need another master key, probably because the keys were "
                    + "replaced. Use that key, or choose an older dump from 'apidrive directory dumps' with --dump.");
        }
        dumps.stream().takeWhile(dump -> !network.isAvailable(dump)).forEach(dump -> out.println("The later dump "
                + dump.id() + " of " + DirectoryTool.time(dump) + " is on no server that answers."));
        return dumps.stream().filter(network::isAvailable).findFirst().orElseThrow(tool::noDump);
    }

    private boolean isPresent(SignedDump dump) {
        Optional<UUID> present = tool.present();
        if (present.isPresent() && !present.get().equals(dump.directory())) {
            throw new IllegalStateException("The database has the directory " + present.get() + " of another drive. "
                    + "Restore into an empty database.");
        }
        return present.isPresent();
    }

    private void describeLoss(SignedDump dump, boolean isPresent) {
        out.println("The dump " + dump.id() + " has " + dump.files() + " files as they were at "
                + DirectoryTool.time(dump) + ". All later changes will be lost, and all sessions will end.");
        if (!isPresent) {
            out.println("No directory answers, so it is not known what has changed since. Accounts, keys and links "
                    + "that were revoked since will work again. The directory will be "
                    + (tool.config().directory().jdbc().isPresent() ? "in the configured database."
                            : "on this machine."));
            return;
        }
        LostChanges lost = LostChanges.since(location.database(), dump.at());
        out.println("The present directory has " + lost.files() + " later changes of files and shares, and "
                + lost.audited() + " of accounts and settings.");
        if (!lost.revocations().isEmpty()) {
            out.println("These may have taken rights away. Repeat them after the restore:");
            lost.revocations().forEach(line -> out.println("  " + line));
        }
    }

    private void warnOfAge(SignedDump dump) {
        Instant keptSince = Instant.now().minus(tool.config().directory().restoreWindow());
        if (dump.at().isBefore(keptSince)) {
            out.println("Warning: this dump is older than the restore window. Files come back without their contents "
                    + "if they were deleted or moved to another store between it and " + Formats.utc(keptSince)
                    + ". If the drive got or left an object store in that time, those are all its large files.");
        }
    }

    private void restore(SignedDump dump, DumpRestore rows, boolean wasPresent, NetworkDumps network) {
        long atLeast = network.nextEpoch(dump.directory());
        if (!wasPresent) {
            location.setReplacedAside();
            location.createHere();
        }
        if (isPresent(dump)) {
            atLeast = Math.max(atLeast, tool.presentEpoch() + 1);
            dumpPresent();
        }
        long epoch = loadAndAdopt(dump, rows, atLeast);
        if (!wasPresent) {
            out.println("Dumping the restored directory, so that the other servers learn of it.");
            network.announce(dumpWriter().dumpIfChanged());  // or a directory that returns would go on until a restart
            location.keepHere();
        }
        out.println("Restored " + dump.files() + " files as they were at " + DirectoryTool.time(dump) + ", as epoch "
                + epoch + ". Start this server if it is not running; the others go on by themselves.");
        if (network.silent().stream().anyMatch(url -> !url.equals(tool.config().url()))) {
            out.println("Forget the servers that are lost for good on the admin page. Until then, uploads may be "
                    + "refused for lack of servers.");
        }
    }

    private void dumpPresent() {
        out.println("Dumping the present directory first.");
        try {
            SignedDump before = dumpWriter().dumpIfChanged();
            out.println("The present directory is in the dump " + before.id() + ", with which you can go back.");
        } catch (SqlFailure | ProblemException | UncheckedIOException e) {
            out.println("The present directory could not be dumped: " + e.getMessage());
        }
    }

    private DumpWriter dumpWriter() {
        return new DumpWriter(location.database(), tool.masterKey(), tool.localDumps());
    }

    /** Uses one transaction, because nodes may be using the directory. Returns the new epoch. */
    private long loadAndAdopt(SignedDump dump, DumpRestore rows, long atLeast) {
        String runner = Migrations.roleOf(location.database());
        try (Progress progress = progress("load the directory", dump)) {
            return location.asOwner(owner -> new Database(owner).inTransaction(connection -> {
                rows.run(connection, runner, progress::advance);
                return Adoption.adopt(connection, atLeast, tool.config().directory().restoreWindow(),
                        "the dump " + dump.id() + " of " + Formats.utc(dump.at()));
            }));
        }
    }
}
