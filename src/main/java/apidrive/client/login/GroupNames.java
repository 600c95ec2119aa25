package apidrive.client.login;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

import apidrive.client.files.DrivePath;
import apidrive.client.http.Http;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.Format;

/** Recognizes a path such as {@code drive:/team/a} whose user probably means the group: {@code drive:@team/a}. */
public record GroupNames(Http http, ServerUrl server) {
    private static final int MAX_ANSWER_BYTES = 4 << 20;  // room for thousands of groups

    /**
     * Returns the path in the group that the first name of a private path stands for. Returns empty if the user has
     * no such group, or if the server does not list the groups, as for a limited token.
     */
    public Optional<DrivePath> inGroup(DrivePath path, String account) throws InterruptedException {
        String[] names = path.path().split("/", 2);
        String first = names[0].replaceFirst("^@", "");
        String rest = names.length > 1 ? names[1] : "";
        return account().stream().flatMap(answer -> answer.document().documents("Spaces").stream())
                .flatMap(space -> space.text("Name").stream())
                .filter(name -> name.equalsIgnoreCase(first) && !name.equals(account))
                .findFirst().map(group -> new DrivePath(Optional.of(group), rest));
    }

    private Optional<ServerResponse> account() throws InterruptedException {
        try {
            return Optional.of(http.exchange("GET", server.api("account"), BodyPublishers.noBody(),
                    Map.of("Accept", Format.JSON_TYPE), MAX_ANSWER_BYTES).get()).filter(ServerResponse::isSuccess);
        } catch (ExecutionException _) {
            return Optional.empty();  // the command's own request reports a server that fails
        }
    }
}
