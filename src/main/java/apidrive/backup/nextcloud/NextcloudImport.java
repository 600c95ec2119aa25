package apidrive.backup.nextcloud;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

import apidrive.backup.Console;
import apidrive.backup.nextcloud.files.FileImport;
import apidrive.backup.nextcloud.people.Names;
import apidrive.backup.nextcloud.people.People;
import apidrive.backup.nextcloud.sharing.Sharing;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Target;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.common.text.Formats;
import apidrive.common.text.Phrases;
import apidrive.common.wire.Chunk;

/** One run of the import. Methods throw a {@link CommandFailure} with a message for the operator. */
public final class NextcloudImport {
    private static final Set<String> KNOWN_VERSIONS = Set.of("30", "31", "32");
    /** A cautious estimate of the speed, for the dry run. */
    private static final long FILES_PER_SECOND = 200;
    private static final long BYTES_PER_SECOND = 30 << 20;

    private final Report report = new Report();
    private final Nextcloud nextcloud;
    private final Target target;
    private final Console console;
    private final People people;
    private final Sharing sharing;
    private final FileImport files;

    /** Reads the whole Nextcloud, and changes nothing yet. Refuses a version that it does not know, unless forced. */
    public NextcloudImport(Nextcloud nextcloud, Target target, Console console, boolean isForced)
            throws InterruptedException {
        this.nextcloud = nextcloud;
        this.target = target;
        this.console = console;
        String version = nextcloud.config().require("version");
        if (!isForced && !KNOWN_VERSIONS.contains(version.replaceFirst("\\..*", ""))) {
            throw new CommandFailure(ExitCode.USAGE, "this is Nextcloud " + version + ", and the import knows "
                    + "versions 30 to 32. Upgrade an older one first, or try it with --force --dry-run.");
        }
        console.note("Reading Nextcloud " + version + " with its data in " + nextcloud.dataFolder());
        people = new People(nextcloud, target, report);
        sharing = new Sharing(nextcloud, people, target, report);
        files = new FileImport(nextcloud, people.uids(), sharing.withheld(), report);
        Omissions.report(nextcloud, report);
        requireSamePeople();
    }

    /** Nextcloud can give the uid of a deleted person to a new one, who must not get that person's account. */
    private void requireSamePeople() throws InterruptedException {
        for (Map.Entry<String, String> account : people.earlierAccounts().entrySet()) {
            if (files.hasFilesOfFormerOwner(target, account.getValue(), account.getKey())) {
                throw new CommandFailure(ExitCode.FAILED, "the person " + account.getKey() + " in Nextcloud is not "
                        + "the one of the earlier runs, because the home folder is new. Hand over or delete the "
                        + "account " + account.getValue() + " on the drive, and run the import again.");
            }
        }
    }

    /** Prints what will arrive, what will not, and the room and time that a first run needs. */
    public void dryRun() throws InterruptedException {
        console.print("This is a dry run, which changes nothing. An import brings:");
        report.print(console::print);
        long free = target.get("/api/admin/slots").number("Free").orElseThrow() * Chunk.MAX_BYTES;
        Duration time = Duration.ofSeconds(files.versions() / FILES_PER_SECOND + files.bytes() / BYTES_PER_SECOND);
        console.print("");
        console.print("The files need " + Formats.bytes(files.bytes()) + " for each copy that the drive keeps. This "
                + "server has " + Formats.bytes(free) + " free.");
        console.print("The first run takes about " + Phrases.span(time.plusMinutes(1)) + ".");
    }

    /** Brings what has changed since the last run, and prints the report. Returns false if something failed. */
    public boolean run() throws InterruptedException {
        long start = System.nanoTime();
        console.note("Importing people and groups");
        Names names = people.send();
        Map<Long, String> teamSpaces = sharing.sendTeamFolders();
        files.send(target, names, teamSpaces, console);
        console.note("Importing shares, links and devices");
        sharing.send(names, files::path);
        people.sendQuotas();
        people.sendDevices();
        people.sendPasswordLinks();

        console.print("The run took " + Progress.duration(Duration.ofNanos(System.nanoTime() - start))
                + ". Except for what is listed below, the drive has:");
        report.print(console::print);
        console.print("");
        console.print(conclusion());
        return report.isComplete();
    }

    private String conclusion() {
        if (!report.isComplete()) {
            return "The import is not complete. Remove the causes of the failures above, and run it again.";
        }
        return nextcloud.isInMaintenance()
                ? "The import is complete, and each file that arrived has the hash that it has in Nextcloud."
                : "Nextcloud is still in use. Before people move, turn on its maintenance mode, and run this again.";
    }
}
