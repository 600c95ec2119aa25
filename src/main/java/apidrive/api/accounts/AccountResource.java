package apidrive.api.accounts;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.List;
import java.util.Optional;

import apidrive.api.files.FileDocuments;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.ProtocolName;
import apidrive.common.language.Language;
import apidrive.common.wire.Document;
import apidrive.common.wire.DriveRequest;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.space.SpaceSettings;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.signin.Passwords;
import apidrive.http.Fields;
import apidrive.http.RequestLanguage;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The caller's own account: its spaces, password and sessions. */
@Path("/api/drive/account")
@Produces(Format.JSON_TYPE)
public record AccountResource(Authenticator authenticator, Accounts accounts, Passwords passwords, Sessions sessions,
        Spaces spaces, NodeConfig.Protocols protocols) {
    @GET
    public Document account(@Context HttpServletRequest request) {
        Identity identity = authenticator.require(request);
        List<Document> usage = spaces.held(identity.requireAccount()).stream()
                .map(space -> FileDocuments.usage(spaces.usage(space.name())).with("DisplayName", space.displayName())
                        .with("Role", space.role().text())).toList();
        Account account = accounts.get(identity.name());
        return new Document().with("Name", identity.name()).with("DisplayName", account.displayName())
                .with("Email", account.email().orElse(null)).with("HasPassword", account.hasPassword())
                .with("IsAdministrator", identity.isAdministrator()).with("Spaces", usage)
                .with("S3Address", s3Address());
    }

    /** Returns how the address of S3 differs from that of the drive; null if this node serves no S3. */
    private Document s3Address() {
        if (protocols.open().contains(ProtocolName.S3)) {
            return new Document();
        }
        return protocols.s3Domain().map(domain -> new Document().with("Host", domain))
                .or(() -> protocols.ports().entrySet().stream().filter(one -> one.getValue().contains(ProtocolName.S3))
                        .findFirst().map(one -> new Document().with("Port", one.getKey()))).orElse(null);
    }

    @GET
    @Path("spaces/{name}")
    public Document settings(@PathParam("name") String name, @Context HttpServletRequest request) {
        SpaceSettings settings = settings(name, authenticator.require(request));
        return new Document().with("HistoryDays", settings.historyDays())
                .with("Copies", settings.copies().orElse(null)).with("SearchInContents", settings.searchesContents())
                .with("IsCompressed", settings.isCompressed()).with("KeepsS3History", settings.keepsS3History());
    }

    /** Changes how a space stores new files. Missing members stay as they are; a null for Copies means the default. */
    @PUT
    @Path("spaces/{name}")
    @Consumes(Format.JSON_TYPE)
    public void configure(@PathParam("name") String name, Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireCaller(request).requireSignIn();
        SpaceSettings old = settings(name, authenticator.require(request));
        Fields fields =
                new Fields(body).only("HistoryDays", "KeepsS3History", "Copies", "IsCompressed", "SearchInContents");
        int days = fields.number("HistoryDays", 1, SpaceSettings.MAX_HISTORY_DAYS).map(Long::intValue)
                .orElse(old.historyDays());
        Optional<Integer> copies = fields.has("Copies")
                ? fields.number("Copies", 1, DriveRequest.MAX_COPIES).map(Long::intValue) : old.copies();
        boolean isCompressed = fields.flag("IsCompressed").orElse(old.isCompressed());
        boolean keepsS3History = fields.flag("KeepsS3History").orElse(old.keepsS3History());
        boolean searchesContents = fields.flag("SearchInContents").orElse(old.searchesContents());
        spaces.configure(name,
                new SpaceSettings(days, copies, isCompressed, keepsS3History, searchesContents), caller);
    }

    @PUT
    @Path("password")
    @Consumes(Format.JSON_TYPE)
    public void changePassword(Document body, @Context HttpServletRequest request) {
        Identity identity = authenticator.requireSession(request);
        Fields fields = new Fields(body).only("OldPassword", "Password");
        passwords.change(identity, fields.required("OldPassword"), fields.required("Password"),
                authenticator.client(request));
    }

    /** Sets the e-mail address; null removes it. The address can reset the password, so this needs the password. */
    @PUT
    @Path("email")
    @Consumes(Format.JSON_TYPE)
    public void changeEmail(Document body, @Context HttpServletRequest request) {
        Identity identity = authenticator.requireSession(request);
        Fields fields = new Fields(body).only("Email", "Password");
        passwords.confirm(identity, fields.required("Password"), authenticator.client(request));
        accounts.setEmail(identity.name(), fields.text("Email"), authenticator.actor(identity, request));
    }

    /** Sets the language of pages and e-mails; with null, they follow the browser. */
    @PUT
    @Path("language")
    @Consumes(Format.JSON_TYPE)
    public void chooseLanguage(Document body, @Context HttpServletRequest request) {
        Identity identity = authenticator.requireSession(request);
        Optional<Language> choice = new Fields(body).only("Language").text("Language").map(code -> Language.of(code)
                .orElseThrow(() -> MALFORMED.because("Language must be the code of a catalogue, such as de")));
        accounts.languages().choose(identity.requireAccount(), choice);
        accounts.languages().recordBrowser(identity.requireAccount(), RequestLanguage.of(request));
    }

    @GET
    @Path("sessions")
    public List<Document> sessions(@Context HttpServletRequest request) {
        Identity identity = authenticator.requireSession(request);
        return sessions.list(identity.requireAccount()).stream().map(one -> new Document()
                .with("Id", one.id().toString()).with("Client", one.device().client())
                .with("UserAgent", one.device().userAgent()).with("CreatedAt", one.createdAt())
                .with("UsedAt", one.usedAt()).with("IsCurrent", identity.session().equals(Optional.of(one.id()))))
                .toList();
    }

    @DELETE
    @Path("sessions/{id}")
    public void endSession(@PathParam("id") String id, @Context HttpServletRequest request) {
        Identity identity = authenticator.requireSession(request);
        if (!sessions.signOut(identity.account(), Fields.id(id), authenticator.actor(identity, request))) {
            throw NOT_FOUND.because("you have no session " + id);
        }
    }

    private SpaceSettings settings(String space, Identity identity) {
        if (!identity.isAdministrator() && !spaces.of(identity.requireAccount()).contains(space)) {
            throw NOT_FOUND.because("you have no space '" + space + "'");
        }
        return spaces.settings(space);
    }
}
