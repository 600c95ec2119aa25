package apidrive.client.files.share;

import java.net.URI;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.login.ServerOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code edit-share}: changes a share in place. */
@Command(name = "edit-share", footerHeading = "%nExamples:%n", description = {
    "Changes the rights, end, password or download limit of a share.",
    "A link keeps its address. A new end reopens a share that has ended."}, footer = {
    "  apidrive edit-share ID --password --ends 30d",
    "  apidrive edit-share ID --no-password --ends never"})
public final class EditShareCommand extends Subcommand {
    @Parameters(paramLabel = "ID", description = "The id that apidrive shares prints.")
    private String id;

    @Mixin
    private ShareTerms terms;

    @Option(names = "--no-password", description = "Remove the password of the link.")
    private boolean removesPassword;

    @Option(names = "--no-max-downloads", description = "Remove the download limit of the link.")
    private boolean removesLimit;

    @Option(names = "--json", description = "Print the share as JSON.")
    private boolean isJson;

    @Mixin
    private ServerOptions options;

    @Override
    public Integer call() throws InterruptedException {
        Document request = terms.withoutPassword();
        if (removesPassword && terms.hasPassword() || removesLimit && request.get("MaxDownloads").isPresent()) {
            throw new ParameterException(spec.commandLine(), "an option and its --no- form exclude each other");
        }
        URI url = options.server().api(SharesCommand.route(id));
        terms.addPassword(request);
        if (removesPassword) {
            request.with("Password", null);
        }
        if (removesLimit) {
            request.with("MaxDownloads", null);
        }
        if (request.members().isEmpty()) {
            throw new ParameterException(spec.commandLine(), "say what to change, such as --ends 30d");
        }
        Document share = options.authenticated().send("PATCH", url, request);
        out().println(isJson ? Table.json(share) : SharesCommand.line(share));
        return ExitCode.DONE;
    }
}
