package apidrive.client.files.rewind;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Table;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;
import apidrive.client.http.Http;
import apidrive.client.http.Refusal;
import apidrive.client.http.ServerUrl;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code undo}: takes back the changes of one actor, with one rewind for each space. */
@Command(name = "undo", footerHeading = "%nExamples:%n", description = {
    "Takes back what one device, key, link or person has changed since a time.",
    "Without ACTOR, it lists those whose changes you may undo. It works in all spaces in which you may do so, and the "
    + "work of others stays. The command names the files that others have changed since, and prints the command "
    + "that takes the undo back."}, footer = {
    "  apidrive undo",
    "  apidrive undo 'Work laptop' --since 2h --dry-run",
    "  apidrive undo bob --since '2026-12-27 14:00' --also all"})
public final class UndoCommand extends RewindingCommand {
    private static final String ROW = "%-36s  %-7s  %7s  %-18s  %-12s  %s%n";
    private static final String ID_OR_SHORT_NAME = "[A-Za-z0-9][A-Za-z0-9._@ -]*";

    @Parameters(arity = "0..1", paramLabel = "ACTOR",
            description = "An id from the list, the name of a device or key, or the short name of a person.")
    private String actor;

    @Option(names = "--since", paramLabel = "TIME", description = TIME_HELP)
    private String since;

    @Option(names = "--also", paramLabel = "ID,ID|all",
            description = "Files that go back although others have changed them since; --dry-run prints their ids.")
    private String also;

    private String actorId;
    private boolean isIncomplete;

    @Override
    public Integer call() throws InterruptedException {
        if (actor == null && since == null && also == null) {
            print(recent(), out());
            return ExitCode.DONE;
        }
        if (actor == null || since == null) {
            throw new ParameterException(spec.commandLine(), "an undo needs both ACTOR and --since");
        }
        Instant moment = moment("--since", since);
        Document found = find();
        actorId = id(found);
        List<DrivePath> spaces = found.documents("Spaces").stream()
                .filter(space -> !last(space).isBefore(moment.truncatedTo(ChronoUnit.SECONDS)))
                .map(space -> new DrivePath(space.text("Space"), "")).toList();
        if (spaces.isEmpty()) {
            note(actor + " has changed nothing since then that you may undo");
        }
        try (Http http = drive.http()) {
            DriveFiles files = drive.files(http);
            int code = drive.forEach(spaces, space -> undo(files, space, moment));
            return code == ExitCode.DONE && isIncomplete ? ExitCode.INCOMPLETE : code;
        }
    }

    @Override
    List<String> toUndo(DrivePath folder, Document status) {
        return List.of("undo", id(status), "--since", status.text("UndoTo").orElseThrow());
    }

    @Override
    List<String> toRepeat(DrivePath folder, Instant moment) {
        return Stream.concat(Stream.of("undo", actorId, "--since", moment.toString()),
                also == null ? Stream.empty() : Stream.of("--also", also)).toList();
    }

    private void undo(DriveFiles files, DrivePath space, Instant moment) throws InterruptedException {
        note((isDryRun ? "an undo would take back" : "taking back") + " the changes of " + actor + " in " + space
                + " since " + Table.time(moment));
        String filter = "&by=" + ServerUrl.encoded(actorId) + (also == null ? "" : "&also=" + ServerUrl.encoded(also));
        isIncomplete |= run(files, space, moment, filter) != ExitCode.DONE;
    }

    /** Returns the actor with its spaces. A name must be unique: anyone can give a device the name of a person. */
    private Document find() throws InterruptedException {
        Optional<Document> direct = actor.matches(ID_OR_SHORT_NAME) ? ask(actor) : Optional.empty();
        if (direct.filter(found -> id(found).equalsIgnoreCase(actor)).isPresent()) {
            return direct.get();
        }
        List<Document> matches = new ArrayList<>(direct.stream().toList());
        recent().stream().filter(one -> one.text("Name").filter(actor::equalsIgnoreCase).isPresent())
                .forEach(matches::add);
        if (matches.size() > 1) {
            print(matches, err());
            throw new CommandFailure(ExitCode.USAGE, "several have the name '" + actor + "'; give one of these ids");
        }
        return (direct.isPresent() || matches.isEmpty() ? direct : ask(id(matches.get(0)))).orElseThrow(() ->
                new CommandFailure(ExitCode.FAILED, "there is no '" + actor + "' whose changes you may undo; "
                        + "'apidrive undo' lists them"));
    }

    private Optional<Document> ask(String idOrShortName) throws InterruptedException {
        try {
            return Optional.of(
                    drive.authenticated().get(drive.server().api("actors/" + ServerUrl.encoded(idOrShortName))));
        } catch (Refusal refusal) {
            if (refusal.is(Problem.NOT_FOUND)) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    private List<Document> recent() throws InterruptedException {
        return drive.authenticated().get(drive.server().api("actors")).documents("Actors");
    }

    private static void print(List<Document> actors, PrintWriter out) {
        out.printf(ROW, "ID", "KIND", "CHANGES", "LAST", "ACCOUNT", "NAME");
        for (Document one : actors) {
            out.printf(ROW, Table.value(one, "Id"), Table.value(one, "Kind"), Table.value(one, "Changes"),
                    one.text("Last").isPresent() ? Table.time(last(one)) : "-", Table.value(one, "Account"),
                    Table.value(one, "Name"));
        }
    }

    private static String id(Document document) {
        return document.text("Id").orElseThrow();
    }

    private static Instant last(Document document) {
        return Instant.parse(document.text("Last").orElseThrow());
    }
}
