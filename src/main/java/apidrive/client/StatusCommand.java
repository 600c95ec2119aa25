package apidrive.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.login.ServerOptions;
import apidrive.common.health.Result;
import apidrive.common.text.Phrases;
import apidrive.common.text.UpperCase;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code status}: reports the health of the drive in the words of the admin page. */
@Command(name = "status", description = {
    "Says whether the drive is healthy, and what needs attention.",
    "Also says how many machines may fail.",
    "Exits with 4 if there is a warning, and with 1 if a check is unknown or critical."})
final class StatusCommand extends Subcommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Mixin
    private ServerOptions server;

    @Option(names = "--all", description = "Also list the checks that have passed.")
    private boolean listsAll;

    @Override
    public Integer call() throws InterruptedException {
        Document health = server.admin("GET", "health", new Document(), TIMEOUT);
        out().println(Phrases.sentence(Table.value(health, "Headline")));
        out().println(Table.value(health, "Summary"));
        health.documents("Checks").stream().filter(check -> listsAll || !has(check, Result.OK))
                .forEach(this::print);
        if (has(health, Result.OK)) {
            return ExitCode.DONE;
        }
        return has(health, Result.WARNING) ? ExitCode.COPIES_MISSING : ExitCode.FAILED;
    }

    private void print(Document check) {
        List<?> servers = check.get("Servers", List.class).orElseGet(List::of);
        String where = servers.isEmpty() ? ""
                : servers.stream().map(String::valueOf).collect(Collectors.joining(", ", " on ", ""));
        out().printf("%n%s: %s%n", UpperCase.of(Table.value(check, "Result")), Table.value(check, "Reason"));
        if (!has(check, Result.OK)) {
            out().println("  " + Table.value(check, "Advice"));
            out().println("  What to do: " + server.server() + "/docs/operate/health.html#"
                    + Table.value(check, "Name"));
        }
        out().printf("  Checked%s %s ago (%s).%n", Table.printable(where),
                Phrases.span(Duration.ofSeconds(check.number("AgeSeconds").orElse(0))), Table.value(check, "Name"));
    }

    private static boolean has(Document answer, Result result) {
        return answer.text("Result").equals(Optional.of(result.text()));
    }
}
