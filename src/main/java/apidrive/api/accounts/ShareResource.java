package apidrive.api.accounts;

import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.common.sql.Page;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.FilePath;
import apidrive.directory.account.Accounts;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;
import apidrive.directory.right.Rights;
import apidrive.directory.right.Subjects;
import apidrive.directory.share.Share;
import apidrive.directory.share.Shares;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import apidrive.http.limit.ClientAddresses;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Shares files and folders by link, or with an account, a group, an address or everybody. */
@Path("/api/drive")
@Produces(Format.JSON_TYPE)
public final class ShareResource {
    private static final String LINK = "link";

    private final Authenticator authenticator;
    private final Shares shares;
    private final Accounts accounts;
    private final URI url;
    private final InstantSource clock;

    /** Links begin with {@code url}. */
    public ShareResource(Authenticator authenticator, Shares shares, Accounts accounts, URI url, InstantSource clock) {
        this.authenticator = authenticator;
        this.shares = shares;
        this.accounts = accounts;
        this.url = url;
        this.clock = clock;
    }

    @POST
    @Path("shares")
    @Consumes(Format.JSON_TYPE)
    public Document create(Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        Fields fields = new Fields(body)
                .only("Space", "Path", "Kind", "With", "Rights", "EndsAt", "Password", "MaxDownloads");
        Rights rights = new Rights(fields.texts("Rights").orElse(List.of(Right.READ.text())).stream().map(Right::parse)
                .collect(Collectors.toSet()));
        Shares.Grant grant = new Shares.Grant(FilePath.parse(fields.required("Space"), fields.required("Path")),
                rights, fields.future("EndsAt", clock.instant()));
        Optional<String> password = fields.text("Password");
        Optional<Integer> limit = fields.number("MaxDownloads", 1, Integer.MAX_VALUE).map(Long::intValue);
        String kind = fields.text("Kind").orElse(fields.text("With").isPresent() ? "account" : LINK);
        if (password.filter(String::isEmpty).isPresent()) {
            throw MALFORMED.because("Password is empty; leave it out for a link without a password");
        }
        if (fields.text("With").isPresent() && (kind.equals(LINK) || kind.equals(Subjects.EVERYBODY))) {
            throw MALFORMED.because("With is allowed only if Kind is account or address");
        }
        if (kind.equals(LINK)) {
            Share link = shares.createLink(grant, password, limit, caller);
            return describe(link, shares.secretOfNew(link));
        }
        if (password.isPresent() || limit.isPresent()) {
            throw MALFORMED.because("only a link can have a password or a download limit");
        }
        return describe(shares.create(grant, subject(kind, fields), caller), Optional.empty());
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
    public List<Document> people(@QueryParam("prefix") @DefaultValue("") String prefix,
            @Context HttpServletRequest request) {
        authenticator.requireAccountOrAdministrator(request);
        return accounts.suggest(prefix).stream().map(account -> new Document().with("Name", account.name())
                .with("DisplayName", account.displayName()).with("IsGroup", account.isGroup())).toList();
    }

    private String subject(String kind, Fields fields) {
        return switch (kind) {
            case "account" -> Subjects.account(accounts.get(fields.required("With")).id());
            case "address" -> Subjects.address(fields.text("With").filter(text -> !text.contains("/"))
                    .flatMap(ClientAddresses::canonical)
                    .orElseThrow(() -> MALFORMED.because("With must be a single IP address")));
            case Subjects.EVERYBODY -> Subjects.EVERYBODY;
            default -> throw MALFORMED.because("Kind must be link, account, address or everybody");
        };
    }

    private Document page(Page<Share> page, Caller caller) {
        return ShareDocuments.page(page, share -> describe(share, shares.secret(share, caller)));
    }

    private Document describe(Share share, Optional<String> secret) {
        return ShareDocuments.share(share, secret.map(text -> url + "/s/" + text));
    }
}
