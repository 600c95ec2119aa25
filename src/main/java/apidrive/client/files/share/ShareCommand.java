package apidrive.client.files.share;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Prompt;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DriveOptions;
import apidrive.client.files.DrivePath;
import apidrive.client.http.Http;
import apidrive.client.http.NodeQuery;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Lifetime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code share}: shares a file or folder through a link, or with an account or group. */
@Command(name = "share", mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n", description = {
    "Prints a new link to a file or folder, or shares it with an account or group.",
    "apidrive shares lists your shares, and apidrive unshare removes them."}, footer = {
    "  apidrive share drive:/cat.jpg --password --ends 7d --max-downloads 3",
    "  apidrive share drive:/inbox --only-add",
    "  apidrive share drive:/plans --with team --rights read,add,change"})
public final class ShareCommand extends Subcommand {
    @Parameters(paramLabel = "PATH", description = "The file or folder, such as drive:/photos.")
    private DrivePath path;

    @Option(names = "--with", paramLabel = "NAME",
            description = "Share with this account or group instead of through a "
            + "link. Replaces any earlier share of this path with the same recipient.")
    private String with;

    @Option(names = "--rights", paramLabel = "RIGHT", split = ",", description = "Any of see, read, add, change and "
            + "delete. Default: see,read.")
    private List<String> rights;

    @Option(names = "--only-add", description = "Let others add files to the folder, but not see what is in it.")
    private boolean isOnlyAdd;

    @Option(names = "--ends", paramLabel = "TIME", description = "When the share ends: after a duration such as 7d "
            + "or 12h, or at a time such as 2030-01-31T18:00Z. Default: never.")
    private String ends;

    @Option(names = "--password", description = "Ask for a password that protects the link.")
    private boolean asksForPassword;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose first line is the password of "
            + "the link; - reads it from standard input.")
    private String passwordFile;

    @Option(names = "--max-downloads", paramLabel = "N", description = "End the link after this many downloads.")
    private Integer maxDownloads;

    @Option(names = "--json", description = "Print the share as JSON.")
    private boolean isJson;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        requireValidOptions();
        NodeQuery query = drive.authenticated();
        Document request = new Document().with("Kind", with == null ? "link" : "account").with("With", with)
                .with("Rights", isOnlyAdd ? List.of("add") : rights).with("MaxDownloads", maxDownloads)
                .with("EndsAt", ends == null ? null : end().toString());
        try (Http http = drive.http()) {
            DriveFiles files = drive.files(http);
            if (files.key(path).isPresent()) {
                throw new CommandFailure(ExitCode.FAILED, "files in an encrypted space cannot be shared one by one; "
                        + "to work together, use the encrypted space of a group");
            }
            DrivePath found = files.require(path).isFolder() ? path.asFolder() : path;
            request.with("Space", files.space(found)).with("Path", found.path());
        }
        request.with("Password", hasPassword() ? password() : null);
        Document share = query.send("POST", drive.server().api("shares"), request);
        String text = with == null ? Table.value(share, "Url")
                : "Shared with " + with + " as " + SharesCommand.path(share);
        out().println(isJson ? Table.json(share) : text);
        return ExitCode.DONE;
    }

    private void requireValidOptions() {
        if (isOnlyAdd && rights != null) {
            throw new ParameterException(spec.commandLine(), "use either --only-add or --rights");
        }
        if (with != null && (hasPassword() || maxDownloads != null)) {
            throw new ParameterException(spec.commandLine(), "only a link can have a password or --max-downloads");
        }
    }

    private boolean hasPassword() {
        return asksForPassword || passwordFile != null;
    }

    private String password() {
        String password = Prompt.password(passwordFile);
        if (password.isBlank()) {
            throw new CommandFailure(ExitCode.FAILED, "the password is empty, so no link was created");
        }
        return password;
    }

    private Instant end() {
        try {
            return ends.contains(":") ? OffsetDateTime.parse(ends).toInstant()
                    : Instant.now().plus(Lifetime.parse(ends)).truncatedTo(ChronoUnit.SECONDS);
        } catch (DateTimeParseException | ProblemException e) {
            throw new ParameterException(spec.commandLine(), "--ends needs a duration such as 7d or 12h, or a time "
                    + "such as 2030-01-31T18:00Z");
        }
    }
}
