package apidrive.legacy.cloudstrype.auth;

import java.util.List;
import java.util.Optional;

import apidrive.common.mail.Mail;
import apidrive.directory.base.identity.Account;
import apidrive.directory.people.mail.PasswordMail;

/** Writes the e-mails that clients of Cloudstrype expect. Thread-safe. */
public record AccountMail(PasswordMail mail) {

    /** Confirms a new account, if it has an address and the node has a mail server. */
    void sendWelcome(Account account) {
        Optional<Mail> welcome = account.email().map(address -> new Mail(address, "Your API Drive account",
                "Your API Drive account \"" + account.name() + "\" is ready. Sign in here:", mail.url() + "/account/",
                "If you did not expect this account, ignore this e-mail."));
        mail.mailer().offer(() -> welcome);
    }

    /** Sends {@linkplain PasswordMail#sendReset a reset link}, with the two values that an app asks for. */
    void sendReset(String email, String client) {
        mail.sendReset(email, client, (account, link) -> List.of("An app may ask you for these two values instead:"
                + "\nuid: " + Users.uid(account.id()) + "\ntoken: " + link.token().text()));
    }
}
