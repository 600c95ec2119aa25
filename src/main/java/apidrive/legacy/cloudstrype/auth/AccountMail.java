package apidrive.legacy.cloudstrype.auth;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.NOT_READY;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

import apidrive.common.mail.Mail;
import apidrive.common.mail.Mailer;
import apidrive.directory.account.Account;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.LoginThrottle;
import apidrive.directory.account.Passwords;

/**
 * Writes the e-mails about an account. Thread-safe.
 *
 * @param mailer empty if the node has no mail server
 * @param url    the base URL of links; not taken from the request, because an attacker can forge its Host header
 */
public record AccountMail(Optional<Mailer> mailer, Accounts accounts, Passwords passwords, LoginThrottle throttle,
        URI url) {

    /** Confirms a new account, if it has an address and the node has a mail server. */
    void sendWelcome(Account account) {
        if (mailer.isEmpty() || account.email().isEmpty()) {
            return;
        }
        mailer.get().offer(() -> Optional.of(new Mail(account.email().get(), "Your API Drive account",
                "Your API Drive account \"" + account.name() + "\" is ready. Sign in here:", url + "/account/",
                "If you did not expect this account, ignore this e-mail.")));
    }

    /**
     * Sends a reset link. The account is looked up later, so neither the answer nor its timing reveals whether it
     * exists. Throws NOT_READY (no mail server), LOCKED_OUT or BUSY.
     */
    void sendReset(String email, String client) {
        Mailer sender = mailer.orElseThrow(() ->
                NOT_READY.because("this server sends no e-mail; ask an administrator for a reset link"));
        throttle.count("reset from", client);
        throttle.count("reset to", email);
        boolean isQueued = sender.offer(() -> accounts.findByEmail(email)
                .filter(account -> account.hasPassword() && !account.isDisabled())
                .flatMap(account -> reset(account, client)));
        if (!isQueued) {
            throw BUSY.because("too many e-mails are waiting", Duration.ofMinutes(1));
        }
    }

    /**
     * Returns the e-mail; empty if the address changed before the link was created. A later change revokes the link.
     */
    private Optional<Mail> reset(Account account, String client) {
        String token = passwords.createMailedLink(account.name(), client).token().text();
        return accounts.findByName(account.name()).filter(current -> current.email().equals(account.email()))
                .map(current -> new Mail(current.email().orElseThrow(), "Reset your API Drive password",
                        "Open this link to choose a new password for your API Drive account \"" + current.name()
                                + "\". It works once, within a day.", url + "/account/#" + token,
                        "If you did not ask for this, ignore this e-mail. Your password stays as it is.",
                        "An app may ask you for these two values instead:\nuid: " + Users.uid(current.id())
                                + "\ntoken: " + token));
    }
}
