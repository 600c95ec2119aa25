package apidrive.directory.people.mail;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.net.URI;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.language.Language;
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
    public Optional<String> send(UUID id, String address, Caller caller, Language language) {
        String to = Account.requireEmail(address);
        Share link = shares.requireOwn(caller, id);
        String secret = shares.secret(link, caller).filter(_ -> link.state() == ShareState.ACTIVE)
                .orElseThrow(() -> FORBIDDEN.because("you can send only your own links, and only while they work"));
        throttle.countMailFrom(caller.account().orElseThrow());
        Optional<String> failure = mailer.send(write(link, secret, to, language));
        if (failure.isEmpty()) {
            database.run(connection -> Audit.recordSuccess(connection, caller.actor(), "mail-link", id + " to " + to));
        }
        return failure;
    }

    private Mail write(Share link, String secret, String to, Language language) {
        Map<String, String> values = Map.of("sender", link.createdBy(),
                "name", link.path().isTop() ? "" : link.path().name());
        String subject = !link.rights().has(Right.SEE) ? language.translate("{sender} asks you for files", values)
                : link.path().isTop() ? language.translate("{sender} has shared a folder with you", values)
                : language.translate("{sender} has shared “{name}” with you", values);
        List<String> paragraphs = new ArrayList<>(List.of(subject + "."));
        if (!link.presentation().note().isEmpty()) {
            paragraphs.add(link.presentation().note());
        }
        paragraphs.add(url + "/s/" + secret);
        if (link.hasPassword()) {
            paragraphs.add(language.translate("The link needs a password, which you get from {sender}.", values));
        }
        DateTimeFormatter days = DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG).withLocale(language.locale());
        link.endsAt().map(end -> days.format(end.atOffset(ZoneOffset.UTC))).ifPresent(day ->
                paragraphs.add(language.translate("The link ends on {day} (UTC).", Map.of("day", day))));
        return new Mail(to, language, subject, paragraphs);
    }
}
