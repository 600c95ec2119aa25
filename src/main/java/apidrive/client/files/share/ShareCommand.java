package apidrive.client.files.share;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DriveOptions;
import apidrive.client.files.DrivePath;
import apidrive.client.http.Http;
import apidrive.client.http.NodeQuery;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code share}: shares a file or folder through a link, or with an account or group. */
@Command(name = "share", footerHeading = "%nExamples:%n", description = {
    "Shares a file or folder by a link, or with an account or group.",
    "Without options, others can see and download, for as long as the drive allows.",
    "apidrive shares lists your shares, edit-share changes one, and unshare removes it."}, footer = {
    "  apidrive share drive:/cat.jpg --password --ends 7d --max-downloads 3",
    "  apidrive share drive:/inbox --rights add",
    "  apidrive share drive:/plans --with team --rights read,add,change"})
public final class ShareCommand extends Subcommand {
    @Parameters(paramLabel = "PATH", description = "The file or folder, such as drive:/photos.")
    private DrivePath path;

    @Option(names = "--with", paramLabel = "NAME",
            description = "Share with this account or group instead of through a link: its name, display name or "
            + "e-mail address. Replaces any earlier share of this path with the same recipient.")
    private String with;

    @Mixin
    private ShareTerms terms;

    @Option(names = "--json", description = "Print the share as JSON.")
    private boolean isJson;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        if (with != null && terms.areOnlyForLinks()) {
            throw new ParameterException(spec.commandLine(), "only a link can have a password or --max-downloads");
        }
        NodeQuery query = drive.authenticated();
        Document request = terms.withoutPassword().with("Kind", with == null ? "link" : "account").with("With", with);
        try (Http http = drive.http()) {
            DriveFiles files = drive.files(http);
            if (files.key(path).isPresent()) {
                throw new CommandFailure(ExitCode.FAILED, "files in an encrypted space cannot be shared one by one; "
                        + "to work together, use the encrypted space of a group");
            }
            DrivePath found = files.require(path).isFolder() ? path.asFolder() : path;
            request.with("Space", files.space(found)).with("Path", found.path());
        }
        terms.addPassword(request);
        Document share = query.send("POST", drive.server().api("shares"), request);
        String text = with == null ? Table.value(share, "Url")
                : "Shared with " + Table.value(share, "With") + " as " + SharesCommand.path(share);
        out().println(isJson ? Table.json(share) : text);
        if (request.get("EndsAt").isEmpty() && share.get("EndsAt").isPresent()) {
            spec.commandLine().getErr().println("On this drive each link must end. " + SharesCommand.line(share));
        }
        return ExitCode.DONE;
    }
}
