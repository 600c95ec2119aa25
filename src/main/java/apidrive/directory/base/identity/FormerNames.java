package apidrive.directory.base.identity;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;

/**
 * The names that the account of a credential and its groups have lost since the credential was created. A device or
 * script has them in its addresses, so they still lead to the same spaces. The former name of a group does so only
 * until another account or group takes it.
 *
 * @param renamings the account's own first, and otherwise the oldest first
 */
public record FormerNames(List<Renaming> renamings) {
    public static final FormerNames NONE = new FormerNames(List.of());
    /** The column that {@link #read} reads, for a row of {@code credential}. */
    public static final String COLUMN = """
            ARRAY(SELECT former.name || '/' || (SELECT name FROM directory.account WHERE account = former.account)
                    FROM directory.former_name AS former
                   WHERE former.account = ANY (credential.account || ARRAY(
                             SELECT group_id FROM directory.membership WHERE member = credential.account))
                     AND renamed_at > credential.created_at
                     AND (former.account = credential.account
                          OR NOT EXISTS (SELECT FROM directory.account WHERE name = former.name OFFSET 0))
                   ORDER BY former.account <> credential.account, renamed_at) AS former_names""";

    /** A former name of an account or group, and the one that it has now. */
    public record Renaming(String former, String present) {
    }

    public static FormerNames read(ResultSet row) throws SQLException {
        return new FormerNames(Sql.list(row, "former_names", String.class).stream().map(pair -> pair.split("/", 2))
                .map(names -> new Renaming(names[0], names[1])).toList());
    }

    /** Returns the present name for a name that the client has sent. */
    public String present(String sent) {
        return renamings.stream().filter(one -> one.former().equals(sent)).map(Renaming::present).findFirst()
                .orElse(sent);
    }

    /** Returns a path that the client has sent, with the present name of its space. */
    public FilePath present(FilePath sent) {
        return renamings.isEmpty() ? sent : new FilePath(present(sent.space()), sent.keys());
    }

    /** Returns the name that an account or group had when the credential was created. */
    public String original(String present) {
        return renamings.stream().filter(one -> one.present().equals(present)).map(Renaming::former).findFirst()
                .orElse(present);
    }
}
