package apidrive.legacy.cloudstrype.auth;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.language.Language;
import apidrive.common.mail.Mail;
import apidrive.directory.base.identity.Account;
import apidrive.directory.people.mail.PasswordMail;

/** Writes the e-mails that clients of Cloudstrype expect. Thread-safe. */
public record AccountMail(PasswordMail mail) {

    /** Confirms a new account, if it has an address and the node has a mail server. */
    void sendWelcome(Account account, Language language) {
        Map<String, String> values = Map.of("drive", mail.mailer().driveName(), "account", account.name());
        Optional<Mail> welcome = account.email().map(address -> new Mail(address, language,
                language.translate("Your {drive} account", values),
                language.translate("Your {drive} account “{account}” is ready. Sign in here:", values),
                mail.url() + "/account/",
                language.translate("If you did not expect this account, ignore this e-mail.")));
        mail.mailer().offer(() -> welcome);
    }

    /** Sends {@linkplain PasswordMail#sendReset a reset link}, with the two values that an app asks for. */
    void sendReset(String email, String client, Language requested) {
        mail.sendReset(email, client, requested, (account, link) -> List.of(mail.accounts().languages()
                .ofMail(account.id(), requested).translate("An app may ask you for these two values instead:")
                        + "\nuid: " + Users.uid(account.id()) + "\ntoken: " + link.token().text()));
    }
}
