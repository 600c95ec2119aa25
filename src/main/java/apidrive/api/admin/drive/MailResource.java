package apidrive.api.admin.drive;

import java.util.Optional;

import apidrive.common.config.NodeConfig.Smtp;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.mail.MailServers;
import apidrive.directory.people.mail.MailStatus;
import apidrive.directory.people.mail.PasswordMail;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The mail server, and whether e-mail works. */
@Path("/api/admin/mail")
@Produces(Format.JSON_TYPE)
public record MailResource(PasswordMail mail, MailServers servers, MailStatus status) {
    /** Returns the mail server of this node, and the last success and failure of all nodes. */
    @GET
    public Document describe() {
        Optional<Smtp> smtp = servers.current();
        return new Document().with("Server", smtp.map(Smtp::server).orElse(null))
                .with("SmtpUrl", smtp.map(one -> one.url().toString()).orElse(null))
                .with("IsFixed", servers.ofSettings().isPresent())
                .with("From", smtp.map(Smtp::from).orElse(null)).with("Url", mail.url().toString())
                .with("SentAt", status.lastSent().orElse(null))
                .with("Failure", status.lastFailure().map(failure -> new Document().with("At", failure.at())
                        .with("To", failure.recipient()).with("Reason", failure.reason())).orElse(null));
    }

    /** Needs a recent sign-in, because the mail server gets the links that reset passwords. */
    @PUT
    @Consumes(Format.JSON_TYPE)
    public Document save(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = AccessFilter.recentActor(request);
        Fields fields = new Fields(body).only("SmtpUrl", "Password", "From");
        servers.save(fields.required("SmtpUrl"), fields.text("Password"), fields.required("From"), actor);
        return describe();
    }

    @DELETE
    public void remove(@Context HttpServletRequest request) {
        servers.remove(AccessFilter.actor(request));
    }

    /** Sends a test e-mail, and waits for the mail server. */
    @POST
    @Path("test")
    @Consumes(Format.JSON_TYPE)
    public Document test(Document body) {
        return new Document().with("Failure", mail.sendTest(new Fields(body).only("To").required("To")).orElse(null));
    }
}
