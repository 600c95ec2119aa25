package apidrive.client.files;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.crypto.Keyring;
import apidrive.client.crypto.ServerKeys;
import apidrive.client.crypto.SpaceKey;
import apidrive.client.http.Http;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.Document;

/** Finds out which spaces of a command are encrypted, before the first name is sent. Thread-safe. */
final class SpaceKeys {
    private static final int MAX_ANSWER_BYTES = 4 << 20;  // room for ten thousand spaces
    private static final int FORBIDDEN = 403;

    private final Http http;
    private final ServerUrl server;
    private final Map<String, Optional<SpaceKey>> keys = new HashMap<>(Map.of(DrivePath.PUBLIC, Optional.empty()));

    SpaceKeys(Http http, ServerUrl server) {
        this.http = http;
        this.server = server;
    }

    /** Returns the key of a space; empty for an ordinary space. Throws like {@link Keyring#keyFor}. */
    synchronized Optional<SpaceKey> of(String space) {
        return keys.computeIfAbsent(space, name -> new Keyring(server).keyFor(name, new ServerKeys(ask())));
    }

    /** A caller without an account has no encrypted spaces. */
    private Document ask() {
        ServerResponse answer;
        try {
            answer = http.get(server.api("encryption"), MAX_ANSWER_BYTES).join();
        } catch (CompletionException e) {
            throw new CommandFailure(ExitCode.FAILED, RequestFailure.of(e).messageFor(server));
        }
        if (answer.isUnauthorized() && http.sendsToken(server.api("encryption"))) {
            throw new CommandFailure(ExitCode.FAILED, server + " does not accept your token; to log in again, run "
                    + "apidrive login URL");
        }
        if (answer.isUnauthorized() || answer.status() == FORBIDDEN) {
            return new Document();
        }
        if (!answer.isSuccess()) {
            throw new CommandFailure(ExitCode.FAILED, server + ": " + answer.describe());
        }
        return answer.document();
    }
}
