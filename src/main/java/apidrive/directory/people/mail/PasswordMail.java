package apidrive.directory.people.mail;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.NOT_READY;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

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

    /** Sends an invitation, and waits for the mail server. Returns why it failed, or empty. */
    public Optional<String> sendInvitation(Account account, String email, PasswordLinks.Link link) {
        return mailer.send(new Mail(email, "You are invited to API Drive",
                "Hello " + account.displayName() + ",",
                "An administrator has created an account for you on " + url.getHost() + ", where you can store and "
                        + "share files. Open this link to choose your password. It works once, within a week.",
                urlOf(link), "You then sign in as \"" + account.name() + "\", or with this e-mail address.",
                "If you did not expect this invitation, ignore this e-mail."));
    }

    /** Sends an e-mail that only shows that e-mail works. Returns why it failed, or empty. Throws MALFORMED. */
    public Optional<String> sendTest(String address) {
        return mailer.send(new Mail(Account.requireEmail(address), "API Drive can send e-mail",
                "An administrator has sent this test. Links in the e-mails of this drive begin with:", url + "/"));
    }

    /**
     * Sends a reset link. The account is looked up later, so neither the answer nor its timing reveals whether it
     * exists. Throws MALFORMED, NOT_READY (no mail server), BUSY, and what the {@link LoginThrottle} throws.
     *
     * @param postscript returns further paragraphs
     */
    public void sendReset(String typed, String client,
            BiFunction<Account, PasswordLinks.Link, List<String>> postscript) {
        String email = Account.requireEmail(typed);
        if (!mailer.hasServer()) {
            throw NOT_READY.because("this server sends no e-mail; ask an administrator for a reset link");
        }
        throttle.count("requests for reset links", client);
        throttle.countMail(email);
        boolean isQueued = mailer.offer(() -> accounts.findByResetEmail(email)
                .filter(account -> account.hasPassword() && !account.isDisabled())
                .flatMap(account -> reset(account, client, postscript)));
        if (!isQueued) {
            throw BUSY.because("too many e-mails are waiting", Duration.ofMinutes(1));
        }
    }

    /**
     * Returns the e-mail; empty if the address changed before the link was created. A later change revokes the link.
     */
    private Optional<Mail> reset(Account account, String client,
            BiFunction<Account, PasswordLinks.Link, List<String>> postscript) {
        PasswordLinks.Link link = passwords.links().createMailed(account.name(), client);
        List<String> paragraphs = new ArrayList<>(List.of("Open this link to choose a new password for your API Drive "
                + "account \"" + account.name() + "\". It works once, within a day.", urlOf(link),
                "If you did not ask for this, ignore this e-mail. Your password stays as it is."));
        paragraphs.addAll(postscript.apply(account, link));
        return accounts.findByName(account.name()).filter(current -> current.email().equals(account.email()))
                .map(current -> new Mail(current.email().orElseThrow(), "Reset your API Drive password", paragraphs));
    }
}
