package apidrive.directory.base.identity;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.language.Language;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/** The language that a person has chosen, and the language of the person's browser. Thread-safe. */
public record AccountLanguages(Database database) {
    private static final String CHOSEN = "SELECT language FROM directory.account WHERE account = ?";
    private static final String OF_MAIL =
            "SELECT COALESCE(language, browser_language) FROM directory.account WHERE account = ?";
    private static final String CHOOSE = "UPDATE directory.account SET language = ? WHERE account = ?";
    private static final String RECORD = "UPDATE directory.account SET browser_language = ? WHERE account = ?";

    /** Returns the language of e-mails to a person; empty without a choice and a sign-in in a browser. */
    public static Optional<Language> ofMail(Connection connection, UUID account) throws SQLException {
        return read(connection, OF_MAIL, account);
    }

    /** Returns the language of e-mails to a person: the chosen one, else the browser's, else {@code otherwise}. */
    public Language ofMail(UUID account, Language otherwise) {
        return database.autocommit(connection -> ofMail(connection, account)).orElse(otherwise);
    }

    public Optional<Language> chosen(UUID account) {
        return database.autocommit(connection -> read(connection, CHOSEN, account));
    }

    /** With an empty choice, pages and e-mails follow the browser. */
    public void choose(UUID account, Optional<Language> choice) {
        database.update(CHOOSE, choice.map(Language::code).orElse(null), account);
    }

    public void recordBrowser(UUID account, Language browser) {
        database.update(RECORD, browser.code(), account);
    }

    private static Optional<Language> read(Connection connection, String sql, UUID account) throws SQLException {
        return Sql.first(connection, sql, row -> Optional.ofNullable(row.getString(1)), account)
                .flatMap(code -> code.flatMap(Language::of));
    }
}
