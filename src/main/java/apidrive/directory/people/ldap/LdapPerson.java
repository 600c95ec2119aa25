package apidrive.directory.people.ldap;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The entry of a person on the LDAP server.
 *
 * @param subject see {@link Dialect#subject}
 */
record LdapPerson(String subject, String name, LdapEntry entry) {
    /** The attributes that this class and {@link Dialect#hasMember} read. */
    static final List<String> ATTRIBUTES = List.of("displayName", "cn", "mail", "uid", "gidNumber", "memberOf",
            "userAccountControl", "accountExpires");
    private static final long ACCOUNT_DISABLED = 2;  // [MS-ADTS] §2.2.16
    private static final Instant FILETIME_EPOCH = Instant.parse("1601-01-01T00:00:00Z");  // [MS-DTYP] §2.3.3
    private static final long FILETIME_PER_SECOND = 10_000_000;

    Optional<String> displayName() {
        return entry.text("displayName").or(() -> entry.text("cn"));
    }

    Optional<String> email() {
        return entry.text("mail");
    }

    /** Whether Active Directory has neither disabled the account, nor let it expire. */
    boolean isEnabled(Instant now) {
        long expiry = number("accountExpires");
        return (number("userAccountControl") & ACCOUNT_DISABLED) == 0
                && (expiry == 0 || FILETIME_EPOCH.plusSeconds(expiry / FILETIME_PER_SECOND).isAfter(now));
    }

    private long number(String attribute) {
        try {
            return entry.text(attribute).map(Long::parseLong).orElse(0L);
        } catch (NumberFormatException e) {
            throw new LdapFailure("The " + attribute + " of " + entry.dn() + " is not a number.", e);
        }
    }
}
