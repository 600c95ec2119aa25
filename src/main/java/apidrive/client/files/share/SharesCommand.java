package apidrive.client.files.share;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.files.DrivePath;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.ServerOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code shares}: lists what a user shares, or what others share with the user. */
@Command(name = "shares", description = {
    "Lists what you share, or what is shared with you.",
    "Each line has the id of a share, its path, its link or recipient, its rights and its limits."})
public final class SharesCommand extends Subcommand {
    private static final Map<String, String> PROBLEMS = Map.of("stopped", "stopped: its owner may no longer share",
            "forbidden", "stopped: its owner may not make links",
            "ended", "ended", "used-up", "used up", "in-trash", "in the trash", "disabled", "the account is disabled");

    @Option(names = "--with-me", description = "List what others share with you and your groups.")
    private boolean isWithMe;

    @Option(names = "--json", description = "Print one JSON document per line.")
    private boolean isJson;

    @Mixin
    private ServerOptions options;

    @Override
    public Integer call() throws InterruptedException {
        String route = isWithMe ? "shares/received" : "shares";
        Optional<String> query = Optional.of("");
        while (query.isPresent()) {
            Document page = options.authenticated().get(options.server().api(route + query.get()));
            for (Document share : page.documents("Entries")) {
                out().println(isJson ? Table.json(share) : line(share));
            }
            query = page.get("Next").map(next -> "?after=" + ServerUrl.encoded(next.toString()));
        }
        return ExitCode.DONE;
    }

    /** The path of a share as its owner and its recipients can type it. */
    static String path(Document share) {
        return Table.printable(new DrivePath(share.text("Space"), share.text("Path").orElse("")).toString());
    }

    /** Returns the route of the share with this id. Throws CommandFailure if that is no id. */
    static String route(String id) {
        if (!id.matches("[\\w-]+")) {
            throw new CommandFailure(ExitCode.FAILED, "'" + id + "' is not an id; apidrive shares lists the ids");
        }
        return "shares/" + id;
    }

    static String line(Document share) {
        List<?> rights = share.get("Rights", List.class).orElse(List.of());
        String recipient = share.text("With").map(name -> "with " + name).orElse(Table.value(share, "Kind"));
        if (Table.value(share, "Kind").equals("bucket")) {
            recipient = share.text("With").map(names -> "bucket open to " + names).orElse("bucket, closed for now");
        }
        List<String> parts = new ArrayList<>(List.of(Table.value(share, "Id"), path(share),
                share.text("Url").orElse(recipient),
                rights.stream().map(String::valueOf).collect(Collectors.joining(","))));
        share.text("EndsAt").ifPresent(time -> parts.add("ends " + Table.time(Instant.parse(time))));
        share.number("MaxDownloads")
                .ifPresent(limit -> parts.add(Table.value(share, "Downloads") + " of " + limit + " downloads"));
        if (share.get("HasPassword", Boolean.class).orElse(false)) {
            parts.add("password");
        }
        if (share.get("BreaksRules", Boolean.class).orElse(false)) {
            parts.add("older than the rules for links");
        }
        share.text("State").map(PROBLEMS::get).ifPresent(problem -> parts.add("does not work: " + problem));
        return Table.printable(String.join("  ", parts));
    }
}
