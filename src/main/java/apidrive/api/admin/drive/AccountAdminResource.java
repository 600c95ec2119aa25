package apidrive.api.admin.drive;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;
import java.util.stream.Stream;

import apidrive.api.files.FileDocuments;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.features.policy.DirectoryPolicy;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.account.AccountEdit;
import apidrive.directory.people.account.AccountFacts;
import apidrive.directory.people.account.AccountLock;
import apidrive.directory.people.account.AccountUpdate;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Members;
import apidrive.directory.people.mail.PasswordMail;
import apidrive.directory.people.signin.PasswordLinks;
import apidrive.directory.people.signin.Passwords;
import apidrive.http.DocumentWriter;
import apidrive.http.Fields;
import apidrive.http.RequestLanguage;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.StreamingOutput;

/** Accounts, groups, and the quotas of spaces. */
@Path("/api/admin")
@Produces(Format.JSON_TYPE)
public record AccountAdminResource(Accounts accounts, AccountLock lock, Members members, Passwords passwords,
        Spaces spaces, DirectoryPolicy policy, PasswordMail mail) {
    @GET
    @Path("accounts")
    public StreamingOutput list(@Context HttpServletRequest request) {
        Stream<Document> all = accounts.allWithFacts().map(one -> describe(one.getKey(), one.getValue()));
        return DocumentWriter.stream(all, request);
    }

    private static Document describe(Account account, AccountFacts facts) {
        return new Document().with("Name", account.name())
                .with("DisplayName", account.displayName()).with("IsGroup", account.isGroup())
                .with("IsAdministrator", account.isAdministrator()).with("IsDisabled", account.isDisabled())
                .with("HasPassword", account.hasPassword()).with("Members", account.members())
                .with("Email", account.email().orElse(null)).with("HasSecondFactor", account.hasSecondFactor())
                .with("Managers", facts.managers()).with("Viewers", facts.viewers())
                .with("Used", facts.used()).with("Quota", facts.quota().orElse(null))
                .with("Provider", facts.provider().orElse(null)).with("IsPaused", facts.isPaused())
                .with("SignedInAt", facts.signedInAt().orElse(null)).with("LockedAt", facts.lockedAt().orElse(null))
                .with("CreatedAt", account.createdAt()).with("Id", account.id().toString());
    }

    /** Creates a group, or an account and its invitation. Changes the {@code Policy} in the same transaction. */
    @POST
    @Path("accounts")
    @Consumes(Format.JSON_TYPE)
    public Document create(Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body);
        String name = fields.text("Name")
                .or(() -> fields.text("DisplayName").map(Account::label).map(accounts::freeName))
                .orElseThrow(() -> MALFORMED.because("Name or DisplayName is missing"));
        Accounts.Draft draft = new Accounts.Draft(name, fields.text("DisplayName"),
                fields.flag("IsGroup").orElse(false), fields.flag("IsAdministrator").orElse(false),
                fields.text("Email"));
        boolean sendsMail = fields.flag("SendsMail").orElse(false);
        Audit.Actor actor = AccessFilter.actor(request);
        Document changes = PolicyResource.changes(fields.object("Policy").orElseGet(Document::new));
        Account account = policy.isClaimed() && changes.members().isEmpty() ? accounts.create(draft, actor)
                : policy.change(changes, actor, connection -> Accounts.create(connection, draft, actor));
        return account.isGroup() ? new Document().with("Name", account.name()).with("Url", null).with("EndsAt", null)
                : account.email().map(email -> invite(account.name(), email, sendsMail, actor, request))
                        .orElseGet(() -> describe(account.name(), passwords.links().create(account.name(), actor)));
    }

    @PUT
    @Path("accounts/{name}")
    @Consumes(Format.JSON_TYPE)
    public void update(@PathParam("name") String name, Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body);
        AccountUpdate update = new AccountUpdate(fields.text("DisplayName"), fields.flag("IsAdministrator"),
                fields.flag("IsDisabled"));
        accounts.edit(name, new AccountEdit(update, fields.has("Email"), fields.text("Email"), fields.text("Name")),
                AccessFilter.actor(request));
    }

    @DELETE
    @Path("accounts/{name}")
    public void delete(@PathParam("name") String name, @Context HttpServletRequest request) {
        accounts.delete(name, AccessFilter.actor(request));
    }

    @POST
    @Path("accounts/{name}/password-link")
    public Document passwordLink(@PathParam("name") String name, @Context HttpServletRequest request) {
        return describe(name, passwords.links().create(name, AccessFilter.recentActor(request)));
    }

    @POST
    @Path("accounts/{name}/lock")
    public void lock(@PathParam("name") String name, @Context HttpServletRequest request) {
        lock.apply(name, AccessFilter.actor(request));
    }

    /** Invites an account again. {@code Email} must be its address, so that an administrator has seen it. */
    @POST
    @Path("accounts/{name}/invitation")
    @Consumes(Format.JSON_TYPE)
    public Document inviteAgain(@PathParam("name") String name, Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body).only("Email", "SendsMail");
        return invite(name, Account.requireEmail(fields.required("Email")), fields.flag("SendsMail").orElse(false),
                AccessFilter.recentActor(request), request);
    }

    /** Without {@code role}, a new member becomes an editor, and another keeps its role. */
    @PUT
    @Path("accounts/{name}/members/{member}")
    public void addMember(@PathParam("name") String group, @PathParam("member") String member,
            @QueryParam("role") String role, @Context HttpServletRequest request) {
        if (role == null) {
            members.add(group, member, AccessFilter.actor(request));
        } else {
            members.set(group, member, GroupRole.parse(role), AccessFilter.actor(request));
        }
    }

    @DELETE
    @Path("accounts/{name}/members/{member}")
    public void removeMember(@PathParam("name") String group, @PathParam("member") String member,
            @Context HttpServletRequest request) {
        members.remove(group, member, AccessFilter.actor(request));
    }

    @GET
    @Path("spaces/{name}")
    public Document usage(@PathParam("name") String name) {
        return FileDocuments.usage(spaces.usage(name));
    }

    /** Sets {@code Quota} in bytes; null removes it. */
    @PUT
    @Path("spaces/{name}")
    @Consumes(Format.JSON_TYPE)
    public void setQuota(@PathParam("name") String name, Document body, @Context HttpServletRequest request) {
        if (!new Fields(body).has("Quota")) {
            throw MALFORMED.because("Quota is missing; send null to remove the quota");
        }
        spaces.setQuota(name, new Fields(body).number("Quota", 0, Long.MAX_VALUE), AccessFilter.actor(request));
    }

    private Document invite(String name, String email, boolean sendsMail, Audit.Actor actor,
            HttpServletRequest request) {
        PasswordLinks.Link link = passwords.links().createInvitation(name, email, actor);
        Optional<String> failure = sendsMail
                ? mail.sendInvitation(accounts.get(name), email, link, RequestLanguage.of(request)) : Optional.empty();
        return describe(name, link).with("SentTo", sendsMail && failure.isEmpty() ? email : null)
                .with("MailFailure", failure.orElse(null));
    }

    private Document describe(String name, PasswordLinks.Link link) {
        return new Document().with("Name", name).with("Url", mail.urlOf(link)).with("EndsAt", link.endsAt());
    }
}
