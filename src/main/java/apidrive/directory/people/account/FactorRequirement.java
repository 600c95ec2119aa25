package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.text.Keyword;
import apidrive.directory.base.identity.Audit;

/**
 * Which accounts must have a second factor. Until they have one, their sessions can only set it up. The statement that
 * looks up a session checks this, so a change applies at once on all nodes.
 */
public enum FactorRequirement implements Keyword {
    NOBODY, ADMINISTRATORS, EVERYBODY;

    /** The condition that the row {@code account} must have a second factor, and has none. */
    public static final String IS_UNMET = """
            (EXISTS (SELECT FROM directory.policy WHERE second_factor = 'everybody'
                         OR second_factor = 'administrators' AND account.is_administrator)
             AND NOT EXISTS (SELECT FROM directory.second_factor AS factor
                              WHERE factor.account = account.account AND confirmed_at IS NOT NULL))""";
    private static final String OF_ACCOUNT = "SELECT " + IS_UNMET + " FROM directory.account WHERE account = ?";
    private static final String SELECT = "SELECT second_factor FROM directory.policy";
    private static final String UPDATE = "UPDATE directory.policy SET second_factor = ? WHERE second_factor <> ?";

    /** Reads {@link #text}. Throws MALFORMED. */
    public static FactorRequirement parse(String text) {
        return Keyword.find(values(), text).orElseThrow(() ->
                MALFORMED.because("a second factor is required for nobody, administrators or everybody"));
    }

    public static FactorRequirement read(Database database) {
        return parse(database.first(SELECT, row -> row.getString(1)).orElseThrow());
    }

    /** Whether the account must have a second factor, and has none. */
    public static boolean isUnmet(Connection connection, UUID account) throws SQLException {
        return Sql.first(connection, OF_ACCOUNT, row -> row.getBoolean(1), account).orElseThrow();
    }

    /** Makes this the requirement of the drive. */
    public void save(Database database, Audit.Actor actor) {
        database.run(connection -> {
            if (Sql.run(connection, UPDATE, text(), text()) == 1) {
                Audit.recordSuccess(connection, actor, "require-second-factor", text());
            }
        });
    }
}
