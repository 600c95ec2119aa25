package apidrive.client.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import apidrive.client.cli.UserFolders;
import apidrive.client.http.ServerUrl;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * The full nodes of the drive of the login. They have a file of their own, because any command may write it: rewriting
 * the login could undo a concurrent {@code login} or {@code logout}.
 */
final class SavedNodes {

    private SavedNodes() {
    }

    static Path file() {
        return UserFolders.config().resolve("nodes.json");
    }

    /** Returns no nodes if the file is missing, damaged, or was written for another server. */
    static List<ServerUrl> read(ServerUrl server) {
        try {
            Document saved = Format.JSON.readDocument(Files.readAllBytes(file()));
            List<?> urls = saved.get("Nodes", List.class)
                    .filter(_ -> saved.text("Url").equals(Optional.of(server.toString()))).orElse(List.of());
            return urls.stream().flatMap(url -> ServerUrl.tryParse(String.valueOf(url)).stream()).toList();
        } catch (IOException | ProblemException _) {
            return List.of();
        }
    }

    static void write(ServerUrl server, List<ServerUrl> nodes) {
        try {
            UserFolders.replace(file(), Format.JSON.write(new Document().with("Url", server.toString())
                    .with("Nodes", nodes.stream().map(ServerUrl::toString).toList())));
        } catch (IOException _) {
            // A command must also work with a read-only folder; the next one asks for the nodes again.
        }
    }
}
