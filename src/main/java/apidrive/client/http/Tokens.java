package apidrive.client.http;

import java.net.http.HttpRequest;
import java.util.List;
import java.util.Optional;

import apidrive.client.login.Login;
import apidrive.common.wire.Format;

/** Decides which token a request carries. Manifests and lists of servers can name any URL, so each is checked. */
public interface Tokens {
    Tokens NONE = _ -> Optional.empty();

    Optional<String> of(HttpRequest request);

    /** Sends {@code token} to every server. If it is empty, sends the saved login token to its own server only. */
    static Tokens forAll(Optional<String> token) {
        return token.isPresent() ? _ -> token : ofLogin();
    }

    /** Sends {@code token} only to these servers. If it is empty, sends the saved login token to its own server. */
    static Tokens forServers(List<ServerUrl> servers, Optional<String> token) {
        if (token.isEmpty()) {
            return ofLogin();
        }
        return request -> token.filter(_ -> servers.stream().anyMatch(server -> isFor(server, request)));
    }

    static Tokens ofLogin() {
        return Login.read().map(login -> forServers(List.of(login.server()), Optional.of(login.token()))).orElse(NONE);
    }

    /** Chunk requests get the token only on chunk routes: a manifest could list a URL where a POST moves a file. */
    private static boolean isFor(ServerUrl server, HttpRequest request) {
        boolean isForChunks = request.headers().allValues("Accept").contains(Format.BSON_TYPE);
        return isForChunks ? server.isChunkRoute(request.uri()) : server.isRoute(request.uri());
    }
}
