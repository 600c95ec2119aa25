package apidrive.api.accounts;

import java.util.Optional;
import java.util.UUID;

import apidrive.common.mail.Mailer;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.features.news.Alert;
import apidrive.directory.features.news.Alerts;
import apidrive.directory.features.news.News;
import apidrive.directory.features.news.Notifications;
import apidrive.directory.people.account.Accounts;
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

/** What is new for the caller, and which of that it wants by e-mail. */
@Path("/api/drive/account")
@Produces(Format.JSON_TYPE)
public record NewsResource(Authenticator authenticator, Notifications notifications, Alerts alerts, Accounts accounts,
        Mailer mailer) {
    @GET
    @Path("news")
    public Document news(@Context HttpServletRequest request) {
        UUID person = person(request);
        Notifications.Unseen unseen = notifications.unseen(person);
        return new Document().with("Until", unseen.until().toString())
                .with("Alerts", alerts.of(person).stream().map(NewsResource::describeAlert).toList())
                .with("Shares", unseen.news().shares().stream()
                        .map(share -> ShareDocuments.share(share, Optional.empty())).toList())
                .with("Arrivals", unseen.news().arrivals().stream().map(NewsResource::describe).toList())
                .with("StoppedLinks", unseen.news().stops().stream().map(NewsResource::describe).toList());
    }

    @POST
    @Path("news/seen")
    @Consumes(Format.JSON_TYPE)
    public void markSeen(Document body, @Context HttpServletRequest request) {
        UUID person = person(request);
        notifications.markSeen(person, Fields.time("Until", new Fields(body).only("Until").required("Until")));
    }

    @GET
    @Path("notifications")
    public Document choice(@Context HttpServletRequest request) {
        UUID person = person(request);
        Notifications.Choice choice = notifications.choice(person);
        return new Document().with("MailsShares", choice.mailsShares()).with("MailsFiles", choice.mailsFiles())
                .with("Email", accounts.findById(person).flatMap(Account::email).orElse(null))
                .with("HasMailServer", mailer.hasServer())
                .with("Muted", alerts.muted(person).stream().map(UUID::toString).toList());
    }

    /** Changes the members that the body has. */
    @PUT
    @Path("notifications")
    @Consumes(Format.JSON_TYPE)
    public void choose(Document body, @Context HttpServletRequest request) {
        UUID person = person(request);
        Fields fields = new Fields(body).only("MailsShares", "MailsFiles");
        Notifications.Choice old = notifications.choice(person);
        notifications.choose(person, new Notifications.Choice(fields.flag("MailsShares").orElse(old.mailsShares()),
                fields.flag("MailsFiles").orElse(old.mailsFiles())));
    }

    @DELETE
    @Path("alerts/{id}")
    public void dismiss(@PathParam("id") String id, @Context HttpServletRequest request) {
        alerts.dismiss(Fields.id(id), actor(request));
    }

    @PUT
    @Path("notifications/muted/{id}")
    public void mute(@PathParam("id") String id, @Context HttpServletRequest request) {
        alerts.setMuted(Fields.id(id), true, actor(request));
    }

    @DELETE
    @Path("notifications/muted/{id}")
    public void unmute(@PathParam("id") String id, @Context HttpServletRequest request) {
        alerts.setMuted(Fields.id(id), false, actor(request));
    }

    /** Returns an alert as the news and the overview show it. */
    public static Document describeAlert(Alert alert) {
        return new Document().with("Id", alert.id().toString()).with("Actor", alert.actor().toString())
                .with("Kind", alert.kind()).with("Name", alert.name().orElse(null))
                .with("Owner", alert.owner().orElse(null)).with("Since", alert.since().toString())
                .with("At", alert.at());
    }

    private Audit.Actor actor(HttpServletRequest request) {
        return authenticator.actor(authenticator.requireSession(request), request);
    }

    private UUID person(HttpServletRequest request) {
        return authenticator.requireSession(request).requireAccount();
    }

    private static Document describe(News.Arrival arrival) {
        return new Document().with("Space", arrival.folder().space()).with("Path", arrival.folder().toString())
                .with("Files", arrival.files()).with("Senders", arrival.senders()).with("At", arrival.at());
    }

    private static Document describe(News.Stop stop) {
        return new Document().with("Space", stop.space()).with("Owner", stop.owner()).with("Links", stop.links())
                .with("At", stop.at());
    }
}
