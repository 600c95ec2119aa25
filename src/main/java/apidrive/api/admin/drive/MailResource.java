package apidrive.api.admin.drive;

import apidrive.common.mail.Mailer;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.people.mail.MailStatus;
import apidrive.directory.people.mail.PasswordMail;
import apidrive.http.Fields;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Whether e-mail works. */
@Path("/api/admin/mail")
@Produces(Format.JSON_TYPE)
public final class MailResource {
    private final PasswordMail mail;
    private final MailStatus status;

    public MailResource(PasswordMail mail, MailStatus status) {
        this.mail = mail;
        this.status = status;
    }

    /** Returns the mail server of this node, and the last success and failure of all nodes. */
    @GET
    public Document status() {
        return new Document().with("Server", mail.mailer().map(Mailer::server).orElse(null))
                .with("From", mail.mailer().map(Mailer::from).orElse(null)).with("Url", mail.url().toString())
                .with("SentAt", status.lastSent().orElse(null))
                .with("Failure", status.lastFailure().map(failure -> new Document().with("At", failure.at())
                        .with("To", failure.recipient()).with("Reason", failure.reason())).orElse(null));
    }

    /** Sends a test e-mail, and waits for the mail server. */
    @POST
    @Path("test")
    @Consumes(Format.JSON_TYPE)
    public Document test(Document body) {
        return new Document().with("Failure", mail.sendTest(new Fields(body).only("To").required("To")).orElse(null));
    }
}
