package apidrive.api.sync.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.credential.Clients;
import apidrive.directory.people.credential.ImportedPasswords;
import apidrive.http.Answer;
import apidrive.http.Bodies;

/**
 * The remote wipe (Nextcloud's developer manual, "Remote wipe"). An app that gets 401 asks whether it must erase its
 * files, and reports when it has. It takes 404 as "do not erase".
 */
public record WipeRoutes(Clients clients, ImportedPasswords imported) implements SyncRoutes {
    private static final int MAX_BODY = 4_096;  // bytes; a body has only the app password

    @Override
    public Map<String, Route> routes() {
        return Map.of("/index.php/core/wipe/check", this::check, "/index.php/core/wipe/success", this::finish);
    }

    private Answer check(SyncCall call) throws IOException {
        return hashes(call).stream().anyMatch(clients::needsWipe)
                ? Answer.of(new Document().with("wipe", true), Format.JSON_TYPE) : Answer.of(404);
    }

    private Answer finish(SyncCall call) throws IOException {
        String address = call.authenticator().client(call.http());
        return hashes(call).stream().anyMatch(hash -> clients.finishWipe(hash, address))
                ? Answer.of(new Document(), Format.JSON_TYPE) : Answer.of(404);
    }

    /** The apps send a form or JSON, and that of iOS labels its form as JSON. So this ignores the format. */
    private List<String> hashes(SyncCall call) throws IOException {
        call.requireMethod("POST");
        String body = new String(Bodies.read(call.http().getInputStream(), -1, MAX_BODY), UTF_8);
        return TokenText.findIn(body).map(token -> List.of(token.hash())).orElseGet(() -> imported.hashesIn(body));
    }
}
