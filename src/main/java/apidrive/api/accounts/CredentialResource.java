package apidrive.api.accounts;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.CredentialLimit;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.credential.AccessKeys;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.CredentialLimits;
import apidrive.directory.people.credential.Credentials;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The tokens, app passwords and access keys of the caller's account. Every route needs a session. */
@Path("/api/drive/account/credentials")
@Produces(Format.JSON_TYPE)
public record CredentialResource(Authenticator authenticator, Credentials credentials, AccessKeys accessKeys,
        CredentialLimits limits, InstantSource clock) {
    @GET
    public List<Document> list(@Context HttpServletRequest request) {
        Identity identity = authenticator.requireSession(request);
        Caller owner = owner(identity, request);
        return credentials.list(identity.account()).stream().map(one -> describe(one, owner)).toList();
    }

    /** Creates a token, an app password or an access key. Only this answer contains the secret. */
    @POST
    @Consumes(Format.JSON_TYPE)
    public Document create(Document body, @Context HttpServletRequest request) {
        Identity identity = authenticator.requireSession(request);
        Fields fields = new Fields(body).only("Kind", "Name", "EndsAt", "Space", "Path", "Access");
        Credential.Kind kind = Credential.Kind.parse(fields.required("Kind")).filter(Credential.Kind::isToken)
                .orElseThrow(() -> MALFORMED.because("Kind must be token, app-password or access-key"));
        CredentialLimit limit = limit(fields, kind, limits, owner(identity, request));
        Credential.Draft draft = new Credential.Draft(identity.account(), kind, fields.required("Name"),
                kind == Credential.Kind.TOKEN && !limit.isLimited(), fields.future("EndsAt", clock.instant()), limit);
        Audit.Actor actor = authenticator.actor(identity, request);
        UUID session = identity.requireSession();
        TokenText secret = kind == Credential.Kind.ACCESS_KEY ? accessKeys.create(session, draft, actor)
                : credentials.create(session, draft, actor);
        return new Document().with("Id", secret.id().toString()).with("Kind", kind.text()).with("Name", draft.name())
                .with("User", kind == Credential.Kind.ACCESS_KEY ? secret.id().toString() : identity.name())
                .with("Secret", secret.text());
    }

    @DELETE
    @Path("{id}")
    public void revoke(@PathParam("id") String id, @Context HttpServletRequest request) {
        Identity identity = authenticator.requireSession(request);
        credentials.revoke(identity.account(), Fields.id(id), authenticator.actor(identity, request));
    }

    /** Reads the members Space, Path and Access of a new credential. Throws MALFORMED and FILE_NOT_FOUND. */
    public static CredentialLimit limit(Fields fields, Credential.Kind kind, CredentialLimits limits, Caller owner) {
        String space = fields.text("Space").orElse(owner.name());
        if (kind == Credential.Kind.ACCESS_KEY && !limits.isMember(space, owner)) {
            throw MALFORMED.because("an access key is for the space of its account, or of one of its groups; for "
                    + "another space, create an app password");
        }
        Optional<String> path = fields.text("Path").or(() -> fields.text("Space").map(_ -> ""));
        return new CredentialLimit(path.map(text -> limits.require(FilePath.parse(space, text).asFolder(), owner)),
                fields.text("Access").map(CredentialLimit.Access::parse).orElse(CredentialLimit.Access.ALL));
    }

    /** A limited credential never administers, so the folders that only administrators may see do not count. */
    private Caller owner(Identity identity, HttpServletRequest request) {
        return authenticator.caller(request, Optional.of(new Identity(identity.name(), identity.account(), false)),
                Optional.empty());
    }

    private Document describe(Credential credential, Caller owner) {
        CredentialLimit limit = credential.identity().limit();
        return new Document().with("Id", credential.id().toString()).with("Kind", credential.kind().text())
                .with("Name", credential.name()).with("IsDevice", credential.isDevice())
                .with("GivenId", credential.givenId().orElse(null)).with("CreatedAt", credential.createdAt())
                .with("UsedAt", credential.usedAt().orElse(null)).with("EndsAt", credential.endsAt().orElse(null))
                .with("Access", limit.access().text()).with("Space", limit.path().map(FilePath::space).orElse(null))
                .with("Path", limit.path().map(FilePath::toString).orElse(null))
                .with("IsFolderMissing", limits.isFolderMissing(limit, owner));
    }
}
