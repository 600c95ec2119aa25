package apidrive.postgres.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Sql;
import com.google.common.hash.Hashing;

/**
 * The role of an embedded directory that can read only the views. Its password is derived from that of the
 * {@link Passwords#RUNNER}, so every full node knows it, and it is replaced together with the others.
 */
public final class ReaderRole {
    public static final String NAME = "apidrive_reader";

    private static final String EXISTS = "SELECT FROM pg_roles WHERE rolname = ?";
    /** A forgotten transaction must not hold up a migration, and a query must not take the nodes' room. */
    private static final String SET_UP = """
            ALTER ROLE apidrive_reader LOGIN CONNECTION LIMIT 10 PASSWORD '%s';
            ALTER ROLE apidrive_reader SET default_transaction_read_only = on;
            ALTER ROLE apidrive_reader SET idle_in_transaction_session_timeout = '1min'""";
    private static final String GRANT_VIEWS = """
            GRANT USAGE ON SCHEMA apidrive_view TO apidrive_reader;
            GRANT SELECT ON ALL TABLES IN SCHEMA apidrive_view TO apidrive_reader;
            ALTER DEFAULT PRIVILEGES IN SCHEMA apidrive_view GRANT SELECT ON TABLES TO apidrive_reader""";

    private ReaderRole() {
    }

    /** Returns the role's password: hexadecimal digits, which do not reveal {@code runnerPassword}. */
    public static String password(String runnerPassword) {
        return Hashing.hmacSha256(runnerPassword.getBytes(UTF_8)).hashString(NAME, UTF_8).toString();
    }

    /** Creates the role if it is missing, and sets its password. It has no privileges before {@link #grantViews}. */
    public static void create(Connection superuser, String runnerPassword) throws SQLException {
        if (!Sql.exists(superuser, EXISTS, NAME)) {
            Sql.run(superuser, "CREATE ROLE " + NAME);
        }
        Sql.run(superuser, SET_UP.formatted(password(runnerPassword)));
    }

    /** Lets the role read the present and future views of the owner's database. Can be repeated. */
    public static void grantViews(Connection owner) throws SQLException {
        Sql.run(owner, GRANT_VIEWS);
    }
}
