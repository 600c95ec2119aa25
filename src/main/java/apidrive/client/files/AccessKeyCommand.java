package apidrive.client.files;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.login.ServerOptions;
import apidrive.client.login.SessionOptions;
import apidrive.common.name.ShellWord;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code access-key}: creates a key for S3 clients. */
@Command(name = "access-key", footerHeading = "%nExamples:%n", description = {
    "Creates an access key for S3 programs.",
    "Prints its id and, only this once, its secret. Your account page lists and deletes keys."}, footer = {
    "  apidrive access-key laptop",
    "  apidrive access-key builds --folder drive:@team/",
    "  apidrive access-key nightly --folder drive:/backups/ --access add"})
public final class AccessKeyCommand extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "What the key is for.")
    private String name;

    @Option(names = "--folder", paramLabel = "PATH", description = "The space of a group, such as drive:@team/, or a "
            + "bucket or folder to which the key is limited. Default: all your own buckets.")
    private DrivePath folder;

    @Option(names = "--access", paramLabel = "LEVEL", description = "Limits the key: read; or add, which also adds "
            + "objects, but never overwrites or deletes. Default: all.")
    private String access;

    @Mixin
    private ServerOptions options;

    @Mixin
    private SessionOptions session;

    @Override
    public Integer call() throws InterruptedException {
        Document request = new Document().with("Kind", "access-key").with("Name", name).with("Access", access);
        if (folder != null) {
            request.with("Space", folder.space().orElse(null)).with("Path", folder.path());
        }
        session.run(options.authenticated(), query -> {
            Document key = query.send("POST", query.server().api("account/credentials"), request);
            out().println("AWS_ACCESS_KEY_ID=" + ShellWord.of(Table.value(key, "User")));
            out().println("AWS_SECRET_ACCESS_KEY=" + ShellWord.of(Table.value(key, "Secret")));
        });
        return ExitCode.DONE;
    }
}
