package apidrive.directory.people.ldap;

import apidrive.common.name.Printable;

/** The LDAP server could not be used. The message tells an administrator why, and contains no secret. */
final class LdapFailure extends RuntimeException {
    private static final int MAX_LENGTH = 500;  // the server chooses a part of the message

    LdapFailure(String message) {
        this(message, null);
    }

    LdapFailure(String message, Throwable cause) {
        super(Printable.of(message.substring(0, Math.min(message.length(), MAX_LENGTH))), cause);
    }
}
