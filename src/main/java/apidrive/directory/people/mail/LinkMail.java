package apidrive.directory.people.mail;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.net.URI;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.mail.Mail;
import apidrive.common.mail.Mailer;
import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.ShareState;
import apidrive.directory.features.share.Shares;
import apidrive.directory.people.signin.LoginThrottle;

/**
 * Sends a link by e-mail for its owner, with its note and never with its password. Thread-safe.
 *
 * @param url the public URL of the drive
 */
public record LinkMail(Database database, Shares shares, Mailer mailer, LoginThrottle throttle, URI url) {

    /**
     * Waits for the mail server, and returns why the e-mail failed, or empty. Throws MALFORMED, NOT_FOUND, FORBIDDEN
     * unless the caller owns the link and it works, and what {@link LoginThrottle#countMailFrom} throws.
     */
    public Optional<String> send(UUID id, String address, Caller caller) {
        String to = Account.requireEmail(address);
        Share link = shares.requireOwn(caller, id);
        String secret = shares.secret(link, caller).filter(_ -> link.state() == ShareState.ACTIVE)
                .orElseThrow(() -> FORBIDDEN.because("you can send only your own links, and only while they work"));
        throttle.countMailFrom(caller.account().orElseThrow());
        Optional<String> failure = mailer.send(write(link, secret, to));
        if (failure.isEmpty()) {
            database.run(connection -> Audit.recordSuccess(connection, caller.actor(), "mail-link", id + " to " + to));
        }
        return failure;
    }

    private Mail write(Share link, String secret, String to) {
        String name = link.path().isTop() ? "a folder" : "“" + link.path().name() + "”";
        String subject = link.createdBy()
                + (link.rights().has(Right.SEE) ? " has shared " + name + " with you" : " asks you for files");
        List<String> paragraphs = new ArrayList<>(List.of(subject + "."));
        if (!link.presentation().note().isEmpty()) {
            paragraphs.add(link.presentation().note());
        }
        paragraphs.add(url + "/s/" + secret);
        if (link.hasPassword()) {
            paragraphs.add("The link needs a password, which you get from " + link.createdBy() + ".");
        }
        link.endsAt().ifPresent(end ->
                paragraphs.add("It ends on " + end.atOffset(ZoneOffset.UTC).toLocalDate() + " (UTC)."));
        return new Mail(to, subject, paragraphs);
    }
}
