package apidrive.client.sos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.ServerUrl;
import apidrive.common.name.UserHome;
import apidrive.common.net.SeedFile;
import picocli.CommandLine.Option;

/** Finds blob servers as SOS does: on the command line, or else in its configuration files. */
public final class BlobServerOptions {
    private static final Path SYSTEM_FILE = Path.of("/etc/sos.conf");

    @Option(names = {"--blob-server", "-blob-server"}, paramLabel = "URL", split = ",",
            description = "SOS blob servers, as one group. Default: those in /etc/sos.conf and ~/.sos.conf.")
    private List<ServerUrl> servers = List.of();

    /** Whether the command line names any server. */
    public boolean isGiven() {
        return !servers.isEmpty();
    }

    /** Returns the servers of each group. Throws a {@link CommandFailure} if a file is unreadable or invalid. */
    public List<List<ServerUrl>> groups() {
        if (isGiven()) {
            return List.of(servers.stream().distinct().toList());
        }
        try {
            SeedFile both = SeedFile.parse(read(SYSTEM_FILE) + read(UserHome.path().resolve(".sos.conf")));
            return both.groups().stream()
                    .map(urls -> urls.stream().map(ServerUrl::parse).distinct().toList()).toList();
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, "the list of blob servers cannot be read: " + e.getMessage());
        }
    }

    private static String read(Path file) throws IOException {
        String text = Files.exists(file) ? Files.readString(file) : "";
        List<String> errors = SeedFile.parse(text).errors();
        if (!errors.isEmpty()) {
            throw new IOException(file + ", " + errors.get(0));
        }
        return text + "\n[]\n";  // ends the last group of this file
    }
}
