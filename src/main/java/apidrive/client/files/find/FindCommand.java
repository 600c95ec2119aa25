package apidrive.client.files.find;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.files.DriveOptions;
import apidrive.client.files.DrivePath;
import apidrive.client.http.ServerUrl;
import apidrive.common.text.Formats;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code find}: searches the names and contents of files. */
@Command(name = "find", footerHeading = "%nExamples:%n", description = {
    "Finds files and folders by their names and contents.",
    "Prints the best match first, and below a match in contents its passage. Exits with 1 if nothing is found."},
    footer = {
        "  apidrive find budget 2027",
        "  apidrive find '\"notice period\"' --in contents --folder drive:@team/",
        "  apidrive find '*.mov' --min-size 1GB --until 365d"})
public final class FindCommand extends Subcommand {
    private static final int PAGE_SIZE = 100;
    private static final String ROW = "%9s  %18s  %s%n";

    @Parameters(paramLabel = "WORD", description = "Words that must all occur, a phrase in double quotes, or a "
            + "pattern for names with * and ?. Not needed with a filter.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--in", paramLabel = "PART", description = "Search only names, or only contents.")
    private String part;

    @Mixin
    private FindFilters filters;

    @Option(names = "--limit", paramLabel = "N", description = "Print at most N results. Default: all.")
    private int limit = Integer.MAX_VALUE;

    @Option(names = "--json", description = "Print one JSON document per line.")
    private boolean isJson;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        Map<String, String> parameters = parameters();
        int found = 0;
        boolean isComplete = true;
        Document page;
        do {
            parameters.put("limit", Integer.toString(Math.min(PAGE_SIZE, limit - found)));
            page = search(parameters);
            List<Document> entries = page.documents("Entries");
            entries.forEach(this::print);
            found += entries.size();
            isComplete &= page.get("IsComplete", Boolean.class).orElse(true);
            page.get("Next").ifPresent(next -> parameters.put("after", next.toString()));
        } while (page.get("Next").isPresent() && found < limit && !out().checkError());
        noteStateOfIndex(Table.value(page, "Contents"), found);
        if (!isComplete) {
            throw new CommandFailure(ExitCode.INCOMPLETE, "there may be more results; add words or filters");
        }
        if (found == 0) {
            throw new CommandFailure(ExitCode.FAILED, "nothing was found");
        }
        return ExitCode.DONE;
    }

    private Map<String, String> parameters() throws InterruptedException {
        if (limit < 1) {
            throw new ParameterException(spec.commandLine(), "--limit must be at least 1");
        }
        Map<String, String> parameters = filters.parameters(drive);
        if (words.isEmpty() && parameters.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "give a word to find, or a filter such as --type pdf");
        }
        parameters.put("q", String.join(" ", words));
        if (part != null) {
            parameters.put("in", part);
        }
        return parameters;
    }

    private Document search(Map<String, String> parameters) throws InterruptedException {
        String query = parameters.entrySet().stream()
                .map(parameter -> parameter.getKey() + "=" + ServerUrl.encoded(parameter.getValue()))
                .collect(Collectors.joining("&"));
        return drive.query().get(drive.server().api("search?" + query));
    }

    private void print(Document entry) {
        if (isJson) {
            out().println(Table.json(entry));
            return;
        }
        DrivePath path = new DrivePath(entry.text("Space"), entry.text("Path").orElse(""));
        boolean isFolder = Table.value(entry, "Kind").equals("folder");
        out().printf(ROW, isFolder ? "" : Formats.bytes(entry.number("Size").orElse(0)),
                entry.text("ModifiedAt").map(Instant::parse).map(Table::time).orElse(""),
                Table.printable(path.toString()));
        if (entry.get("Passage").isPresent()) {
            String passage = entry.documents("Passage").stream()
                    .map(piece -> piece.text("Text").orElse("")).collect(Collectors.joining());
            out().printf(ROW, "", "", "  " + Table.printable(passage.replaceAll("\\s+", " ").strip()));
        }
    }

    private void noteStateOfIndex(String state, int found) {
        if (words.isEmpty() || "names".equals(part)) {
            return;
        }
        if (state.equals("indexing")) {
            err().println("apidrive: some files are not indexed yet, so their contents were not searched");
        } else if (state.equals("off") && found == 0) {
            err().println("apidrive: search in contents is off on this drive; an administrator can turn it on");
        }
    }
}
