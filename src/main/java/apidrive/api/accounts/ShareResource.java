package apidrive.api.accounts;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.api.files.FileDocuments;
import apidrive.common.sql.Page;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.policy.Policies;
import apidrive.directory.features.share.LinkOwners;
import apidrive.directory.features.share.Presentation;
import apidrive.directory.features.share.Recipients;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.ShareAccess;
import apidrive.directory.features.share.ShareUpdates;
import apidrive.directory.features.share.Shares;
import apidrive.directory.people.mail.LinkMail;
import apidrive.http.Fields;
import apidrive.http.RequestLanguage;
import apidrive.http.auth.Authenticator;
import apidrive.http.limit.ClientAddresses;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/**
 * Shares files and folders by link, or with an account, a group, an address or everybody.
 *
 * @param url links begin with it
 */
@Path("/api/drive")
@Produces(Format.JSON_TYPE)
public record ShareResource(Authenticator authenticator, Shares shares, ShareUpdates updates, LinkOwners owners,
        Recipients recipients, Policies policies, LinkMail mail, URI url, InstantSource clock) {
    private static final String LINK = "link";

    @POST
    @Path("shares")
    @Consumes(Format.JSON_TYPE)
    public Document create(Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        Fields fields = new Fields(body).only("Space", "Path", "Kind", "With", "Rights", "EndsAt", "Password",
                "MaxDownloads", "Note", "Label", "HidesDownload");
        Rights rights = rights(fields.texts("Rights").orElse(List.of(Right.READ.text())));
        String space = Authenticator.formerNames(request).present(fields.required("Space"));
        Shares.Grant grant = new Shares.Grant(FilePath.parse(space, fields.required("Path")),
                rights, fields.future("EndsAt", clock.instant()), Presentation.NONE.with(presentation(fields)));
        Optional<String> password = password(fields);
        Optional<Integer> limit = maxDownloads(fields);
        String kind = fields.text("Kind").orElse(fields.text("With").isPresent() ? "account" : LINK);
        if (fields.text("With").isPresent() && (kind.equals(LINK) || kind.equals(Subjects.EVERYBODY))) {
            throw MALFORMED.because("With is allowed only if Kind is account or address");
        }
        if (kind.equals(LINK)) {
            Share link = shares.createLink(grant, password, limit, caller);
            return describe(link, shares.secretOfNew(link), shares.accessOf(caller));
        }
        if (password.isPresent() || limit.isPresent()) {
            throw MALFORMED.because("only a link can have a password or a download limit");
        }
        Share share = shares.create(grant, subject(kind, fields), caller);
        return describe(share, Optional.empty(), shares.accessOf(caller));
    }

    /** Changes the members that the body has; null removes an end, a password or a limit. A link keeps its URL. */
    @PATCH
    @Path("shares/{id}")
    @Consumes(Format.JSON_TYPE)
    public Document update(@PathParam("id") String id, Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        Fields fields = new Fields(body)
                .only("Rights", "EndsAt", "Password", "MaxDownloads", "Note", "Label", "HidesDownload");
        Share share = updates.update(Fields.id(id), new ShareUpdates.Update(
                fields.texts("Rights").map(ShareResource::rights),
                Optional.of(fields.future("EndsAt", clock.instant())).filter(_ -> fields.has("EndsAt")),
                Optional.of(password(fields)).filter(_ -> fields.has("Password")),
                Optional.of(maxDownloads(fields)).filter(_ -> fields.has("MaxDownloads")),
                presentation(fields)), caller);
        return describe(share, shares.secret(share, caller), shares.accessOf(caller));
    }

    /** Sends a link to one address, and waits for the mail server. */
    @POST
    @Path("shares/{id}/mail")
    @Consumes(Format.JSON_TYPE)
    public Document mail(@PathParam("id") String id, Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        String to = new Fields(body).only("To").required("To");
        return new Document()
                .with("Failure", mail.send(Fields.id(id), to, caller, RequestLanguage.of(request)).orElse(null));
    }

    /** Says what administrators demand of links, and whether the caller may make any. */
    @GET
    @Path("shares/rules")
    public Document rules(@Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        return policies.current().links().addTo(new Document()).with("MayLink", shares.accessOf(caller).mayLink());
    }

    @GET
    @Path("shares")
    public Document given(@QueryParam("after") @DefaultValue(ShareDocuments.FIRST) String after,
            @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        return page(shares.given(caller, Fields.id(after), Shares.PAGE), caller);
    }

    @GET
    @Path("shares/received")
    public Document received(@QueryParam("after") @DefaultValue(ShareDocuments.FIRST) String after,
            @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        return page(shares.received(caller, Fields.id(after), Shares.PAGE), caller);
    }

    /** Lists the links of one person in the spaces that the caller manages. */
    @GET
    @Path("shares/links")
    public Document links(@QueryParam("owner") @DefaultValue("") String owner, @QueryParam("space") String space,
            @QueryParam("after") @DefaultValue(ShareDocuments.FIRST) String after,
            @Context HttpServletRequest request) {
        Audit.Actor actor = authenticator.requireAccountOrAdministrator(request).actor();
        return FileDocuments.page(owners.ownedBy(owner, Optional.ofNullable(space), Fields.id(after), actor),
                link -> ShareDocuments.share(link, Optional.empty()).with("IsLowRisk", link.isLowRisk()), Share::id);
    }

    /** Gives links to the caller. An administrator can name another person or group in {@code To}. */
    @POST
    @Path("shares/hand-over")
    @Consumes(Format.JSON_TYPE)
    public void handOver(Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request).requireSignIn();
        Fields fields = new Fields(body).only("Ids", "To");
        if (fields.text("To").isPresent() && !caller.isAdministrator()) {
            throw FORBIDDEN.because("you can take links over only for yourself");
        }
        Optional<UUID> heir = fields.text("To").map(name -> recipients.get(name).id()).or(caller::account);
        owners.handOver(fields.ids("Ids"), heir, caller.actor());
    }

    @DELETE
    @Path("shares/{id}")
    public void delete(@PathParam("id") String id, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        shares.delete(Fields.id(id), caller);
    }

    /** Draws a QR code. It uses POST, because the secret of a link must not appear in logged URLs. */
    @POST
    @Path("shares/qr")
    @Consumes(Format.JSON_TYPE)
    public Document qrCode(Document body, @Context HttpServletRequest request) {
        authenticator.requireSignInUnlessPublic(request);
        QrCode code = QrCode.of(new Fields(body).only("Text").required("Text"));
        return new Document().with("Size", code.size()).with("Path", code.path());
    }

    /** Suggests accounts and groups to share with. */
    @GET
    @Path("people")
    public List<Document> people(@QueryParam("q") @DefaultValue("") String text,
            @QueryParam("name") List<String> names, @Context HttpServletRequest request) {
        authenticator.requireAccountOrAdministrator(request);
        List<Recipients.Recipient> found = names.isEmpty() ? recipients.search(text) : recipients.named(names);
        return found.stream().map(account -> new Document().with("Name", account.name())
                .with("DisplayName", account.displayName()).with("IsGroup", account.isGroup())).toList();
    }

    private static Rights rights(List<String> names) {
        return new Rights(names.stream().map(Right::parse).collect(Collectors.toSet()));
    }

    private static Optional<String> password(Fields fields) {
        if (fields.text("Password").filter(String::isEmpty).isPresent()) {
            throw MALFORMED.because("Password is empty; send null for a link without a password");
        }
        return fields.text("Password");
    }

    private static Optional<Integer> maxDownloads(Fields fields) {
        return fields.number("MaxDownloads", 1, Integer.MAX_VALUE).map(Long::intValue);
    }

    private static Presentation.Edit presentation(Fields fields) {
        return new Presentation.Edit(fields.text("Note"), fields.text("Label"), fields.flag("HidesDownload"));
    }

    private String subject(String kind, Fields fields) {
        return switch (kind) {
            case "account" -> Subjects.account(recipients.get(fields.required("With")).id());
            case "address" -> Subjects.address(fields.text("With").filter(text -> !text.contains("/"))
                    .flatMap(ClientAddresses::canonical)
                    .orElseThrow(() -> MALFORMED.because("With must be a single IP address")));
            case Subjects.EVERYBODY -> Subjects.EVERYBODY;
            default -> throw MALFORMED.because("Kind must be link, account, address or everybody");
        };
    }

    private Document page(Page<Share> page, Caller caller) {
        ShareAccess access = shares.accessOf(caller);
        return FileDocuments.page(page, share -> describe(share, shares.secret(share, caller), access), Share::id);
    }

    private Document describe(Share share, Optional<String> secret, ShareAccess access) {
        return ShareDocuments.share(share, secret.map(text -> url + "/s/" + text))
                .with("MayChange", access.mayChange(share) && !share.isInTrash())
                .with("MayTakeOver", access.mayTakeOver(share));
    }
}
