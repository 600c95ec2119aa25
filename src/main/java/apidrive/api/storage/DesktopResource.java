package apidrive.api.storage;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NO_MEMBER_PORT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.config.DesktopConfig;
import apidrive.common.net.DesktopUrl;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.Stores;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import apidrive.piece.desktop.DesktopClient;
import apidrive.piece.desktop.DesktopNodes;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/**
 * Registers desktop members. The answer has the member's secret GUID, of which the node stores only a hash.
 *
 * @param fingerprint that of the certificate which all full nodes show to members
 */
@Path("/api/drive/storage/members")
@Produces(Format.JSON_TYPE)
public record DesktopResource(Authenticator authenticator, Stores stores, DesktopConfig config, DesktopNodes nodes,
        Supplier<Digest> fingerprint) {
    /** Says whether a server has a port for the command {@code apidrive member}. */
    @GET
    public Document port(@Context HttpServletRequest request) {
        authenticator.requireAccountOrAdministrator(request);
        return new Document().with("IsPortOpen", !servers(true, request.getServerName()).isEmpty());
    }

    @POST
    @Consumes(Format.JSON_TYPE)
    public Document register(Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request).requireSignIn();
        Fields fields = new Fields(body).only("Name", "Space", "IsShared", "Zone", "Client");
        DesktopClient client = DesktopClient.parse(fields.text("Client").orElse(DesktopClient.APIDRIVE.text()))
                .orElseThrow(() -> MALFORMED.because("Client must be apidrive or cloudstrype"));
        UUID guid = UUID.randomUUID();  // 122 bits from SecureRandom
        StoreAddress address = client.address(guid);
        Stores.Draft draft =
                new Stores.Draft(address, fields.required("Name"), fields.text("Zone").orElse(""), Map.of());
        Optional<String> space = space(fields, caller);
        stores.requireMayAdd(space, caller);
        List<String> servers = requireServers(client, request.getServerName());
        stores.add(space, draft, caller);
        Document answer = new Document().with("Id", address.id().toString()).with("Name", draft.name())
                .with("Client", client.text()).with("Guid", guid.toString()).with("Servers", servers);
        return client == DesktopClient.APIDRIVE ? answer.with("Fingerprint", fingerprint.get().toString())
                : answer;
    }

    private static Optional<String> space(Fields fields, Caller caller) {
        if (!fields.flag("IsShared").orElse(false)) {
            return Optional.of(fields.text("Space").orElse(caller.name()));
        }
        if (fields.text("Space").isPresent()) {
            throw MALFORMED.because("a shared member serves all spaces, so it has no Space");
        }
        return Optional.empty();
    }

    private List<String> servers(boolean needsTls, String requestedHost) {
        List<DesktopUrl> own = needsTls && config.tlsPort().isEmpty() ? List.of() : config.urlsFor(requestedHost);
        return Stream.concat(own.stream(), nodes.otherUrls().stream())
                .filter(url -> url.isTls() || !needsTls).map(DesktopUrl::toString).distinct().toList();
    }

    private List<String> requireServers(DesktopClient client, String requestedHost) {
        boolean needsTls = client == DesktopClient.APIDRIVE;
        List<String> servers = servers(needsTls, requestedHost);
        if (servers.isEmpty()) {
            throw NO_MEMBER_PORT.because("no server has a port for this client; the operator can set "
                    + (needsTls ? "APIDRIVE_MEMBER_TLS_PORT" : "APIDRIVE_MEMBER_PORT or APIDRIVE_MEMBER_TLS_PORT"));
        }
        return servers;
    }
}
