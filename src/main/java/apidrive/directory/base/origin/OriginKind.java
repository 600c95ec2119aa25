package apidrive.directory.base.origin;

import static apidrive.common.problem.Problem.MALFORMED;

import apidrive.common.text.Keyword;

/** The kinds of grants: things that keep working when the credential that made them has ended. */
public enum OriginKind implements Keyword {
    /** A link or other share, or the policy and ACLs of a bucket. */
    SHARE,
    /** A token, app password, access key, password link or link to the admin page, or an application's access. */
    CREDENTIAL,
    /** An account that was created or enabled, or whose way of signing in an administrator has changed. */
    ACCOUNT,
    /** The rights of an administrator. */
    ADMINISTRATOR,
    /** A membership in a group, or a higher role there. */
    MEMBER,
    EMAIL,
    SECOND_FACTOR,
    ENCRYPTION_KEY,
    /** An identity provider, with its links and groups. */
    PROVIDER,
    STORE,
    STORAGE_POLICY,
    WEBHOOK,
    /** An OAuth application, to which other people can give access. */
    APPLICATION,
    /** The lifecycle rules of a bucket. */
    LIFECYCLE,
    /** The default retention of a bucket. */
    OBJECT_LOCK,
    JOIN_TOKEN;

    /** Returns the kind with this {@link #text}. Throws MALFORMED. */
    public static OriginKind parse(String text) {
        return Keyword.find(values(), text)
                .orElseThrow(() -> MALFORMED.because("there is no kind of grant '" + text + "'"));
    }
}
