package apidrive.client.files;

import java.io.PrintWriter;
import java.util.OptionalLong;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.login.ServerOptions;
import apidrive.common.text.Formats;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code spaces}: lists the spaces of an account with their quotas. */
@Command(name = "spaces",
    description = "Lists your space and those of your groups, and how full they are.")
public final class SpacesCommand extends Subcommand {
    private static final String ROW = "%10s  %10s  %10s  %10s  %s%n";

    @Option(names = "--json", description = "Print one JSON document per line, with sizes in bytes.")
    private boolean isJson;

    @Mixin
    private ServerOptions options;

    @Override
    public Integer call() throws InterruptedException {
        Document account = options.authenticated().get(options.server().api("account"));
        PrintWriter out = out();
        if (!isJson) {
            out.printf(ROW, "FILES", "VERSIONS", "TRASH", "QUOTA", "PATH");
        }
        for (Document space : account.documents("Spaces")) {
            if (isJson) {
                out.println(Table.json(space));
            } else {
                out.printf(ROW, size(space, "Files"), size(space, "Versions"), size(space, "Trash"),
                        size(space, "Quota"), "drive:@" + Table.value(space, "Name") + "/");
            }
        }
        return ExitCode.DONE;
    }

    private static String size(Document space, String name) {
        OptionalLong bytes = space.number(name);
        return bytes.isPresent() ? Formats.bytes(bytes.getAsLong()) : "-";
    }
}
