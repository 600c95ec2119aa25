package apidrive.api.storage;

import java.net.URI;
import java.util.List;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.piece.cloud.Provider;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/**
 * Lists the cloud providers that the operator has configured. The sign-in page needs the list, so it is public.
 *
 * @param url the address of this node
 */
@Path("/api/drive/storage/providers")
@Produces(Format.JSON_TYPE)
public record ProviderListResource(List<Provider> providers, URI url) {
    @GET
    public List<Document> list() {
        return providers.stream().map(provider -> new Document().with("Kind", provider.kind().text())
                .with("Name", provider.title()).with("Url", url + ProviderSignInResource.path(provider))).toList();
    }
}
