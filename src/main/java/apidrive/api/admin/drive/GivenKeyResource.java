package apidrive.api.admin.drive;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NAME_TAKEN;

import java.util.List;
import java.util.Optional;

import apidrive.api.accounts.CredentialResource;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.right.Caller;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.credential.AccessKeys;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.CredentialLimits;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/**
 * Creates access keys with a given id and secret, so that programs from another S3 server can keep theirs.
 *
 * @param configuredId the setting APIDRIVE_S3_ACCESS_KEY
 */
@Path("/api/admin/accounts/{name}/access-keys")
@Produces(Format.JSON_TYPE)
public record GivenKeyResource(Accounts accounts, AccessKeys keys, CredentialLimits limits,
        Optional<String> configuredId) {
    @POST
    @Consumes(Format.JSON_TYPE)
    public Document create(@PathParam("name") String name, Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body).only("Name", "KeyId", "Secret", "Space", "Path", "Access");
        String id = fields.required("KeyId");
        if (configuredId.equals(Optional.of(id))) {
            throw NAME_TAKEN.because("the settings already have an access key with the ID " + id);
        }
        Account account = accounts.get(name);
        if (account.isGroup()) {
            throw MALFORMED.because("a key for a group belongs to one of its members; name the group as its Space");
        }
        Caller owner = new Caller(account.name(), AccessFilter.admin(request).client(), false,
                Optional.of(account.id()), Optional.empty(), List.of());
        Credential.Draft draft = new Credential.Draft(owner.account(), Credential.Kind.ACCESS_KEY,
                fields.required("Name"), false, Optional.empty(),
                CredentialResource.limit(fields, Credential.Kind.ACCESS_KEY, limits, owner));
        return new Document().with("Id",
                keys.createGiven(id, fields.required("Secret"), draft, AccessFilter.actor(request)).toString());
    }
}
