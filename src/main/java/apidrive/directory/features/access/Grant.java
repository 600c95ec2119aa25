package apidrive.directory.features.access;

import java.util.Set;

import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Subjects;

/**
 * What a policy or an ACL allows to one subject.
 *
 * @param subject  {@link Subjects#EVERYBODY}, {@link Subjects#ACCOUNTS}, or an account or group
 * @param isPrefix whether it applies to all keys that begin with {@code key}
 */
record Grant(String subject, Set<BucketAction> actions, String key, boolean isPrefix) {
    boolean isPublic() {
        return !Subjects.isAccount(subject);
    }
}
