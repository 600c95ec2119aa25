package apidrive.directory.people.mail;

import static apidrive.common.problem.Problem.FIXED_BY_SETTING;
import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.util.Optional;

import apidrive.common.config.NodeConfig.Smtp;
import apidrive.common.config.Setting;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.MasterKey;

/**
 * A node uses the mail server of its settings, or else the one that an administrator has stored. Thread-safe.
 *
 * @param ofSettings the mail server in the settings of this node
 */
public record MailServers(Database database, MasterKey key, Optional<Smtp> ofSettings) {
    private static final String READ = "SELECT url, password, sender FROM directory.mail_server";
    private static final String SAVE = """
            INSERT INTO directory.mail_server (url, password, sender) VALUES (?, ?, ?)
                ON CONFLICT (only_one) DO UPDATE
               SET url = excluded.url, password = excluded.password, sender = excluded.sender""";
    private static final String DELETE = "DELETE FROM directory.mail_server";
    private static final String DELETE_STATUS = "DELETE FROM directory.mail_status";

    /** Returns the mail server that this node uses now. Its password is empty if no master key decrypts it. */
    public Optional<Smtp> current() {
        return ofSettings.or(() -> database.first(READ, row -> new Smtp(URI.create(row.getString(1)),
                Optional.ofNullable(row.getString(2)).flatMap(key::decrypt).orElse(""), row.getString(3))));
    }

    /**
     * Stores the mail server, and forgets the last success and failure. Without a {@code password}, the stored one
     * stays, but only for the same URL. Throws MALFORMED and FIXED_BY_SETTING.
     */
    public void save(String typedUrl, Optional<String> password, String from, Audit.Actor actor) {
        requireNoSetting();
        URI url = Smtp.parseUrl(typedUrl).orElseThrow(() -> MALFORMED.because("the mail server " + Smtp.URL_RULE));
        String sender = Account.requireEmail(from);
        String encrypted = url.getUserInfo() == null ? null : key.encrypt(password
                .or(() -> current().filter(old -> old.url().equals(url)).map(Smtp::password))
                .orElseThrow(() -> MALFORMED.because("a new mail server or user needs its password")));
        database.run(connection -> {
            Sql.run(connection, SAVE, url.toString(), encrypted, sender);
            Sql.run(connection, DELETE_STATUS);
            Audit.recordSuccess(connection, actor, "set-mail-server", url.toString());
        });
    }

    /** Removes the stored mail server, if there is one. Throws FIXED_BY_SETTING. */
    public void remove(Audit.Actor actor) {
        requireNoSetting();
        database.run(connection -> {
            Sql.run(connection, DELETE);
            Audit.recordSuccess(connection, actor, "remove-mail-server", "");
        });
    }

    private void requireNoSetting() {
        if (ofSettings.isPresent()) {
            throw FIXED_BY_SETTING.because("the setting " + Setting.SMTP_URL.environmentKey()
                    + " of this server decides this; remove it, and restart the server");
        }
    }
}
