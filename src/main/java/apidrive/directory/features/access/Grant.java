package apidrive.directory.features.access;

import java.util.Optional;
import java.util.Set;

import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Subjects;

/**
 * What a policy or an ACL allows to one subject.
 *
 * @param subject   {@link Subjects#EVERYBODY}, {@link Subjects#ACCOUNTS}, or an account or group
 * @param isPrefix  whether it applies to all keys that begin with {@code key}
 * @param condition a Condition in JSON, on TLS and the address, that the request must meet
 */
record Grant(String subject, Set<BucketAction> actions, String key, boolean isPrefix, Optional<String> condition) {
    boolean isPublic() {
        return !Subjects.isAccount(subject);
    }
}
