package apidrive.client.files;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.http.Http;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code restore}: lists the trash of the drive, and takes files and folders out of it. */
@Command(name = "restore", footerHeading = "%nExamples:%n", description = {
    "Restores files and folders from the trash of the drive.",
    "Without a path, it lists what you can restore, with the time of removal and the old path; what was removed "
    + "together is in one paragraph. The path drive:@NAME/ lists the trash of another space. A folder comes back "
    + "with the files that were last removed from it together, also if they were removed one by one."}, footer = {
    "  apidrive restore",
    "  apidrive restore drive:/photos/cat.jpg",
    "  apidrive restore --keep-both drive:/photos"})
public final class RestoreCommand extends Subcommand {
    private static final String ROW = "%18s  %s%s%s%n";
    private static final int MAX_NUMBER = 100;  // of a name such as "a (2).txt"
    private static final Comparator<Document> BY_TIME = Comparator.comparing(RestoreCommand::deletedAt);

    @Parameters(paramLabel = "PATH", arity = "0..*", description = "Old paths of the files and folders.")
    private List<DrivePath> paths = List.of(DrivePath.TOP);

    @Option(names = "--together", description = "Also restores all that was removed together with PATH.")
    private boolean isTogether;

    @Option(names = "--keep-both", description = "If a name is taken, restores under one with a number: a (2).txt.")
    private boolean keepsBoth;

    @Mixin
    private DriveOptions drive;

    /** So that a file is no error after its folder has brought it back. */
    private final Set<DrivePath> restored = new HashSet<>();

    @Override
    public Integer call() throws InterruptedException {
        try (Http http = drive.http()) {
            DriveHistory history = new DriveHistory(drive.files(http));
            return drive.forEach(paths, path -> restoreOrList(path, history));
        }
    }

    private void restoreOrList(DrivePath path, DriveHistory history) throws InterruptedException {
        DrivePath top = path.top();
        List<Document> trash = new ArrayList<>();
        int unreadable = history.listTrash(top, trash::add);
        if (unreadable > 0) {
            err().println("apidrive: " + top + ": " + unreadable + " of the names in its trash "
                    + "cannot be decrypted; they were changed on the server");
        }
        if (path.equals(top)) {
            print(top, trash);
        } else if (!restored.contains(path.asFile())) {
            restore(path, trash, history);
        }
    }

    private void print(DrivePath top, List<Document> trash) {
        if (trash.isEmpty()) {
            err().println("The trash of " + top + " is empty.");
        }
        PrintWriter out = out();
        String separator = "";
        for (List<Document> group : trash.stream().sorted(BY_TIME)
                .collect(Collectors.groupingBy(RestoreCommand::group, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            out.printf(separator);
            group.forEach(item -> out.printf(ROW, Table.time(deletedAt(item)), top, Table.value(item, "Path"),
                    isMoved(item) ? "  (moved, not deleted)" : ""));
            separator = "%n";
        }
    }

    private void restore(DrivePath path, List<Document> trash, DriveHistory history) throws InterruptedException {
        DrivePath top = path.top();
        Document last = last(trash, path).orElseThrow(() -> new CommandFailure(ExitCode.FAILED,
                path + " is not in the trash; to list the trash, run apidrive restore " + top));
        if (!isTogether && !path.asFolder().contains(path(last))) {
            restoreTaken(top, history.restore(top, last, Optional.empty()) ? List.of() : List.of(last), history);
            return;
        }
        DrivePath folder = isTogether ? top : path.asFolder();
        Predicate<Document> isWanted = item -> group(item).equals(group(last)) && folder.contains(path(item));
        if (!history.restoreGroup(folder, group(last))) {
            List<Document> left = new ArrayList<>();
            history.listTrash(top, left::add);
            restoreTaken(top, left.stream().filter(isWanted).toList(), history);
        }
        trash.stream().filter(isWanted).forEach(item -> restored.add(top.child(path(item)).asFile()));
    }

    private void restoreTaken(DrivePath top, List<Document> items, DriveHistory history) throws InterruptedException {
        if (!items.isEmpty() && !keepsBoth) {
            DrivePath first = top.child(path(items.get(0)));
            throw new CommandFailure(ExitCode.FAILED, first + (items.size() == 1 ? " is" : " and "
                    + (items.size() - 1) + " more are") + " still in the trash, because other files are in the way; "
                    + "add --keep-both to restore under a name such as " + first.numbered(2));
        }
        for (Document item : items) {
            DrivePath old = top.child(path(item));
            int number = 2;
            while (!history.restore(top, item, Optional.of(old.numbered(number)))) {
                if (++number > MAX_NUMBER) {
                    throw new CommandFailure(ExitCode.FAILED, old + ": all names with a number are taken");
                }
            }
            out().println(Table.printable(old + " is restored as " + old.numbered(number)));
        }
    }

    /** Returns the file most recently removed from this path, or else the last item at or below this folder. */
    private static Optional<Document> last(List<Document> trash, DrivePath path) {
        DrivePath folder = path.asFolder();
        return trash.stream().filter(item -> !path.isFolder() && path(item).equals(path.path())).max(BY_TIME)
                .or(() -> trash.stream().filter(item -> isMoved(item) ? path(item).equals(folder.path())
                        : folder.contains(path(item))).max(BY_TIME));
    }

    private static Instant deletedAt(Document item) {
        return Instant.parse(item.text("DeletedAt").orElseThrow());
    }

    private static String path(Document item) {
        return item.text("Path").orElseThrow();
    }

    private static String group(Document item) {
        return item.text("Group").orElseThrow();
    }

    private static boolean isMoved(Document item) {
        return item.get("IsMoved", Boolean.class).orElseThrow();
    }
}
