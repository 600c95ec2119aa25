package apidrive.directory.people.account;

import java.util.Optional;

/**
 * All that one request changes of an account or group.
 *
 * @param setsEmail whether {@code email} applies; an empty one then removes the address
 * @param name      the new short name; empty to keep it
 */
public record AccountEdit(AccountUpdate update, boolean setsEmail, Optional<String> email, Optional<String> name) {
}
