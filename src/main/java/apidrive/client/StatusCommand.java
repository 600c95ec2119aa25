package apidrive.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.login.AdminOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code status}: reports the directory in the words of the admin page. */
@Command(name = "status", mixinStandardHelpOptions = true, description = {
    "Says whether a server can use the directory, how many machines may fail, and what needs attention.",
    "Exits with 1 if it cannot tell, and with 4 if there is a warning."})
final class StatusCommand extends Subcommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Mixin
    private AdminOptions admin;

    @Override
    public Integer call() throws InterruptedException {
        Document directory = admin.directory(TIMEOUT);
        out().println(Table.value(directory, "Reason"));
        directory.text("Advice").map(Table::printable).ifPresent(out()::println);
        out().println(Table.value(directory, "Summary"));
        directory.text("LocalProblem").map(Table::printable)
                .ifPresent(problem -> out().println("This server's copy of the directory does not work: " + problem));
        Optional<Document> safety = directory.get("Safety", Document.class);
        int code = safety.map(this::print).orElse(ExitCode.FAILED);
        out().flush();
        return code;
    }

    private int print(Document safety) {
        List<?> listed = safety.get("Warnings", List.class).orElseGet(List::of);
        List<Document> warnings =
                listed.stream().filter(Document.class::isInstance).map(Document.class::cast).toList();
        warnings.forEach(warning ->
                out().println("Warning: " + Table.value(warning, "Title") + ". " + Table.value(warning, "Text")));
        return warnings.isEmpty() ? ExitCode.DONE : ExitCode.COPIES_MISSING;
    }
}
