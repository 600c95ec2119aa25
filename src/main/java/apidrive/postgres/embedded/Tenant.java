package apidrive.postgres.embedded;

import java.util.regex.Pattern;

/**
 * Another node's database on an {@link EmbeddedDatabase}. The role {@code <name>_owner} owns its tables, and the node
 * connects as the role {@code <name>}.
 *
 * @param name lower case letters, digits and underscores
 */
public record Tenant(String name, String ownerPassword, String runnerPassword) {
    private static final Pattern VALID_NAME = Pattern.compile("[a-z][a-z0-9_]{0,40}");
    private static final Pattern VALID_PASSWORD = Pattern.compile("[A-Za-z0-9]+");

    /** Throws {@link IllegalArgumentException} if the name or a password would need escaping in SQL. */
    public Tenant {
        if (!VALID_NAME.matcher(name).matches() || !VALID_PASSWORD.matcher(ownerPassword).matches()
                || !VALID_PASSWORD.matcher(runnerPassword).matches()) {
            throw new IllegalArgumentException("invalid name or password of a tenant: " + name);
        }
    }

    public String owner() {
        return name + "_owner";
    }

    public String runner() {
        return name;
    }

    @Override
    public String toString() {
        return name;
    }
}
