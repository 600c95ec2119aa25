package apidrive.client.files.rewind;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.client.cli.Table;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DriveHistory;
import apidrive.client.files.DrivePath;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.Document;

/** Asks the server what a rewind would change, and prints it with plain names. */
final class Preview {
    private static final int PAGE = 10_000;  // the most that the API allows; each page compares the whole folder
    private static final String ROW = "%-7s  %s%s%n";

    private final DriveFiles files;
    private final DriveHistory history;
    private final DrivePath folder;
    private final Instant moment;
    private final String filter;
    private final Document summary;

    Preview(DriveFiles files, DrivePath folder, Instant moment, String filter) throws InterruptedException {
        this.files = files;
        this.history = new DriveHistory(files);
        this.folder = folder;
        this.moment = moment;
        this.filter = filter;
        this.summary = history.previewRewind(folder, moment, filter + "&limit=1");
    }

    /** Prints one line for each file and folder with this effect. */
    void printItems(Effect effect, PrintWriter out) throws InterruptedException {
        String after = "";
        for (long left = count(effect); left > 0; ) {
            String paging = "&only=" + effect.text() + "&limit=" + PAGE + "&after=" + ServerUrl.encoded(after);
            List<Document> items = history.previewRewind(folder, moment, filter + paging).documents("Entries");
            for (Document item : items) {
                after = item.text("Path").orElseThrow();
                out.printf(ROW, effect.text(), item.text("From").map(from -> plain(from) + " -> ").orElse(""),
                        plain(after) + (effect == Effect.KEPT ? "  (id " + Table.value(item, "Id") + ")" : ""));
            }
            left = items.isEmpty() ? 0 : left - items.size();  // other clients may change the folder meanwhile
        }
    }

    /** Prints the number of files and folders for each effect that occurs. */
    void printSummary(PrintWriter out) {
        if (summary.text("EarlierPath").isEmpty()) {
            out.println(Table.printable(folder + " did not exist then"));
        }
        for (Effect effect : Effect.values()) {
            if (count(effect) > 0) {
                out.println(effect.text() + ": " + count(effect) + " " + effect.description());
            }
        }
    }

    /** Whether the folder is as it was. */
    boolean isEmpty() {
        return counts().members().isEmpty();
    }

    private long count(Effect effect) {
        return counts().number(effect.text()).orElse(0L);
    }

    private Document counts() {
        return summary.get("Counts", Document.class).orElseThrow();
    }

    private String plain(String stored) {
        Optional<String> path = files.key(folder).map(key -> key.decryptPath(stored)).orElse(Optional.of(stored));
        return Table.printable(
                new DrivePath(folder.space(), path.orElse(stored)) + (path.isEmpty() ? " (cannot be decrypted)" : ""));
    }
}
