package apidrive.client.storage;

import apidrive.client.cli.Prompt;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code storage add-webdav}: adds a folder of a WebDAV server as a store. */
@Command(name = "add-webdav", description = "Adds a WebDAV folder as a store.")
final class AddWebDavCommand extends AddCloudCommand {
    @Option(names = "--url", paramLabel = "URL", required = true, description = "The folder, which must exist.")
    private String url;

    @Option(names = "--user", paramLabel = "NAME", required = true, description = "Your name on the WebDAV server.")
    private String user;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose first line is your password "
            + "there; - reads it from standard input. Default: ask for it.")
    private String passwordFile;

    @Override
    Document cloud() {
        return new Document().with("Kind", "webdav").with("Url", url).with("User", user)
                .with("Password", Prompt.password(passwordFile));
    }
}
