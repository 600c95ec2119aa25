package apidrive.backup.nextcloud.people;

import java.util.Optional;

import apidrive.directory.base.identity.Account;
import apidrive.directory.people.provider.ImportedLinks.Subject;
import com.google.common.base.CharMatcher;

/**
 * A person or group of Nextcloud.
 *
 * @param id           the uid or gid
 * @param nameHint     the text from which a short name is derived if the id cannot be one
 * @param passwordHash in PHC string format; empty if it cannot arrive
 * @param needsLink    whether the person had a password in Nextcloud's own database, which does not arrive
 * @param quota        in bytes
 */
record User(String id, boolean isGroup, String nameHint, String displayName, Optional<String> email,
        boolean isDisabled, Optional<String> passwordHash, boolean needsLink, Optional<Long> quota,
        Optional<Subject> subject) {

    static User group(String gid, String displayName, Optional<Subject> subject) {
        String label = label(displayName, gid);
        return new User(gid, true, label, label, Optional.empty(), false, Optional.empty(), false, Optional.empty(),
                subject);
    }

    /** Returns a text, which may be null, in a form that the drive can show as a name; or else the fallback. */
    static String label(String text, String fallback) {
        String clean = text == null ? "" : CharMatcher.javaIsoControl().replaceFrom(text, ' ').strip();
        if (clean.length() <= Account.MAX_LABEL) {
            return clean.isEmpty() ? label(fallback, "unnamed") : clean;
        }
        boolean splitsPair = Character.isLowSurrogate(clean.charAt(Account.MAX_LABEL));
        return clean.substring(0, Account.MAX_LABEL - (splitsPair ? 1 : 0)).strip();
    }

    /** Names it in the report. */
    @Override
    public String toString() {
        return (isGroup ? "group " : "") + id + (displayName.equals(id) ? "" : " (" + displayName + ")");
    }
}
