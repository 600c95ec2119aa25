package apidrive.api.storage;

import java.net.URI;
import java.util.List;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.piece.cloud.Provider;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Lists the cloud providers that the operator has configured. The sign-in page needs the list, so it is public. */
@Path("/api/drive/storage/providers")
@Produces(Format.JSON_TYPE)
public final class ProviderListResource {
    private final List<Provider> providers;
    private final URI url;

    /** {@code url} is the address of this node. */
    public ProviderListResource(List<Provider> providers, URI url) {
        this.providers = providers;
        this.url = url;
    }

    @GET
    public List<Document> providers() {
        return providers.stream().map(provider -> new Document().with("Kind", provider.kind().text())
                .with("Name", provider.title()).with("Url", url + ProviderSignInResource.path(provider))).toList();
    }
}
