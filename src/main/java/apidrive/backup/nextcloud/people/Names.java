package apidrive.backup.nextcloud.people;

import java.util.Map;
import java.util.Optional;

/** The short names on the drive, by Nextcloud's ids of people and of groups. */
public record Names(Map<String, String> accounts, Map<String, String> groups) {
    /** Empty if the person has not arrived. */
    public Optional<String> account(String uid) {
        return Optional.ofNullable(accounts.get(uid));
    }

    /** Empty if the group has not arrived. */
    public Optional<String> group(String gid) {
        return Optional.ofNullable(groups.get(gid));
    }
}
