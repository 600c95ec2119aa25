package apidrive.api.accounts;

import java.util.List;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.common.wire.EncryptedForm;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.files.space.EncryptedSpaces;
import apidrive.directory.people.account.AccountKeys;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The keys of encrypted spaces, in envelopes that only clients can open. */
@Path("/api/drive/encryption")
@Produces(Format.JSON_TYPE)
public record EncryptionResource(Authenticator authenticator, AccountKeys keys, EncryptedSpaces spaces) {
    private static final int MAX_ENVELOPE_BYTES = 512;  // version 1 needs 158

    /** A limited credential gets no envelopes, against which its holder could try passwords. */
    @GET
    public Document keys(@Context HttpServletRequest request) {
        Authenticator.admitLimited(request);
        Identity identity = authenticator.require(request);
        UUID account = identity.requireAccount();
        if (identity.limit().isLimited()) {
            List<Document> reached = spaces.of(account).stream()
                    .filter(space -> identity.limit().path().stream().allMatch(in -> in.space().equals(space.name())))
                    .map(space -> new Document().with("Name", space.name()).with("KeyId", space.keyId())
                            .with("Sender", null).with("Envelope", null)).toList();
            return new Document().with("Account", identity.name()).with("IsLimited", true).with("Key", null)
                    .with("Spaces", reached);
        }
        Document key = keys.find(account).map(found -> new Document().with("PublicKey", found.publicKey())
                .with("ByPassword", found.byPassword()).with("ByRecoveryKey", found.byRecoveryKey())).orElse(null);
        List<Document> encrypted = spaces.of(account).stream().map(space -> new Document().with("Name", space.name())
                .with("KeyId", space.keyId()).with("Sender", space.sender().orElse(null))
                .with("Envelope", space.envelope().orElse(null))).toList();
        return new Document().with("Account", identity.name()).with("Key", key).with("Spaces", encrypted);
    }

    @POST
    @Path("key")
    @Consumes(Format.JSON_TYPE)
    public void createKey(Document body, @Context HttpServletRequest request) {
        UUID account = signedInAccount(request);
        Fields fields = new Fields(body).only("PublicKey", "ByPassword", "ByRecoveryKey");
        keys.create(account, new AccountKeys.Key(publicKey(fields), fields.bytes("ByPassword", 1, MAX_ENVELOPE_BYTES),
                fields.bytes("ByRecoveryKey", 1, MAX_ENVELOPE_BYTES)), actor(request));
    }

    @PUT
    @Path("key")
    @Consumes(Format.JSON_TYPE)
    public void changePassword(Document body, @Context HttpServletRequest request) {
        UUID account = signedInAccount(request);
        Fields fields = new Fields(body).only("PublicKey", "ByPassword");
        keys.changePassword(account, publicKey(fields), fields.bytes("ByPassword", 1, MAX_ENVELOPE_BYTES),
                actor(request));
    }

    @DELETE
    @Path("key")
    public void deleteKey(@Context HttpServletRequest request) {
        keys.delete(signedInAccount(request), actor(request));
    }

    @PUT
    @Path("spaces/{name}")
    @Consumes(Format.JSON_TYPE)
    public void start(@PathParam("name") String name, Document body, @Context HttpServletRequest request) {
        spaces.start(name, signedInAccount(request), envelope(body), actor(request));
    }

    @DELETE
    @Path("spaces/{name}")
    public void stop(@PathParam("name") String name, @Context HttpServletRequest request) {
        spaces.stop(name, signedInAccount(request), actor(request));
    }

    @GET
    @Path("spaces/{name}/members")
    public Document members(@PathParam("name") String name, @Context HttpServletRequest request) {
        return new Document().with("Entries", spaces.members(name, account(request)).stream()
                .map(member -> new Document().with("Name", member.name())
                        .with("PublicKey", member.publicKey().orElse(null)).with("HasKey", member.hasKey())).toList());
    }

    @PUT
    @Path("spaces/{name}/members/{member}")
    @Consumes(Format.JSON_TYPE)
    public void give(@PathParam("name") String name, @PathParam("member") String member, Document body,
            @Context HttpServletRequest request) {
        spaces.give(name, signedInAccount(request), member, envelope(body), actor(request));
    }

    private static EncryptedSpaces.Envelope envelope(Document body) {
        Fields fields = new Fields(body).only("KeyId", "PublicKey", "Envelope");
        return new EncryptedSpaces.Envelope(
                fields.bytes("KeyId", EncryptedForm.KEY_ID_BYTES, EncryptedForm.KEY_ID_BYTES), publicKey(fields),
                fields.bytes("Envelope", 1, MAX_ENVELOPE_BYTES));
    }

    private static byte[] publicKey(Fields fields) {
        return fields.bytes("PublicKey", EncryptedForm.PUBLIC_KEY_BYTES, EncryptedForm.PUBLIC_KEY_BYTES);
    }

    private UUID account(HttpServletRequest request) {
        return authenticator.require(request).requireAccount();
    }

    /** A stolen token must not be able to destroy keys, or to choose the ones that the owner will use. */
    private UUID signedInAccount(HttpServletRequest request) {
        return authenticator.requireSession(request).requireAccount();
    }

    private Audit.Actor actor(HttpServletRequest request) {
        return authenticator.actor(authenticator.require(request), request);
    }
}
