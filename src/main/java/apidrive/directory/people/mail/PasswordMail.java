package apidrive.directory.people.mail;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.NOT_READY;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

import apidrive.common.language.Language;
import apidrive.common.mail.Mail;
import apidrive.common.mail.Mailer;
import apidrive.directory.base.identity.Account;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.signin.LoginThrottle;
import apidrive.directory.people.signin.PasswordLinks;
import apidrive.directory.people.signin.Passwords;

/**
 * Sends invitations, and links for forgotten passwords. Thread-safe.
 *
 * @param url the public URL of the drive
 */
public record PasswordMail(Mailer mailer, Accounts accounts, Passwords passwords, LoginThrottle throttle, URI url) {

    /** Returns the address of the page that uses a link. */
    public String urlOf(PasswordLinks.Link link) {
        return url + "/account/#" + link.token().text();
    }

    /** Waits for the mail server; returns why it failed, or empty. The account's language precedes the requested. */
    public Optional<String> sendInvitation(Account account, String email, PasswordLinks.Link link,
            Language requested) {
        Language language = accounts.languages().ofMail(account.id(), requested);
        Map<String, String> values = Map.of("drive", mailer.driveName(), "name", account.displayName(),
                "host", url.getHost(), "account", account.name());
        return mailer.send(new Mail(email, language, language.translate("You are invited to {drive}", values),
                language.translate("Hello {name},", values),
                language.translate("An administrator has created an account for you on {host}, where you can store "
                        + "and share files. Open this link to choose your password. It works once, within a week.",
                        values),
                urlOf(link),
                language.translate("You then sign in as “{account}”, or with this e-mail address.", values),
                language.translate("If you did not expect this invitation, ignore this e-mail.")));
    }

    /** Sends an e-mail that only shows that e-mail works. Returns why it failed, or empty. Throws MALFORMED. */
    public Optional<String> sendTest(String address) {
        return mailer.send(new Mail(Account.requireEmail(address), Language.ENGLISH,
                mailer.driveName() + " can send e-mail",
                "An administrator has sent this test. Links in the e-mails of this drive begin with:", url + "/"));
    }

    /**
     * Sends a reset link. The account is looked up later, so neither the answer nor its timing reveals whether it
     * exists. Throws MALFORMED, NOT_READY (no mail server), BUSY, and what the {@link LoginThrottle} throws.
     *
     * @param requested  the language of the request, for an account that has none
     * @param postscript returns further paragraphs
     */
    public void sendReset(String typed, String client, Language requested,
            BiFunction<Account, PasswordLinks.Link, List<String>> postscript) {
        String email = Account.requireEmail(typed);
        if (!mailer.hasServer()) {
            throw NOT_READY.because("this server sends no e-mail; ask an administrator for a reset link");
        }
        throttle.count("requests for reset links", client);
        throttle.countMail(email);
        boolean isQueued = mailer.offer(() -> accounts.findByResetEmail(email)
                .filter(account -> account.hasPassword() && !account.isDisabled())
                .flatMap(account -> reset(account, client, requested, postscript)));
        if (!isQueued) {
            throw BUSY.because("too many e-mails are waiting", Duration.ofMinutes(1));
        }
    }

    /**
     * Returns the e-mail; empty if the address changed before the link was created. A later change revokes the link.
     */
    private Optional<Mail> reset(Account account, String client, Language requested,
            BiFunction<Account, PasswordLinks.Link, List<String>> postscript) {
        PasswordLinks.Link link = passwords.links().createMailed(account.name(), client);
        Language language = accounts.languages().ofMail(account.id(), requested);
        Map<String, String> values = Map.of("drive", mailer.driveName(), "account", account.name());
        List<String> paragraphs = new ArrayList<>(List.of(
                language.translate("Open this link to choose a new password for your {drive} account “{account}”. "
                        + "It works once, within a day.", values),
                urlOf(link),
                language.translate("If you did not ask for this, ignore this e-mail. Your password stays as it is.")));
        paragraphs.addAll(postscript.apply(account, link));
        return accounts.findByName(account.name()).filter(current -> current.email().equals(account.email()))
                .map(current -> new Mail(current.email().orElseThrow(), language,
                        language.translate("Reset your {drive} password", values), paragraphs));
    }
}
