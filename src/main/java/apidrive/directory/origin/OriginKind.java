package apidrive.directory.origin;

import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;

/** The things that keep working when the credential that set them up has ended. */
public enum OriginKind {
    SHARE(true),
    STORE(true),
    STORAGE_POLICY(true),
    /**
     * Settings of a space that keep fewer versions or copies than it once did, or than the defaults. Without a space,
     * a rule of the drive that lets strangers in.
     */
    SETTINGS(true),
    /** An OAuth application, to which other people may have granted access. */
    APPLICATION(true),
    /** An e-mail address, which can reset the password. */
    EMAIL(true),
    /** A token of the drive, a link to the admin page, or an unused link that sets another person's password. */
    TOKEN(true),
    /** A webhook, which sends the names of files to any address. */
    WEBHOOK(true),
    /** The lifecycle rules of a bucket, which delete files. */
    LIFECYCLE(true),
    /** An identity provider, with its links and groups. It is only shown when its administrator leaves. */
    PROVIDER(true),
    /** The default retentions of a space's buckets. Suspending one would leave new backups without a lock. */
    OBJECT_LOCK(false),
    ENCRYPTION_KEY(false),
    /** An account that an administrator created, enabled, or gave a password link or an e-mail address. */
    ACCOUNT(false),
    /** The rights of an administrator, given to an account. Only {@link Appointees#suspend} suspends them. */
    ADMINISTRATOR(false),
    /** A membership in a group that an administrator or an identity provider has set. See {@link NewMembers}. */
    MEMBER(false),
    /** A role that a manager has given. Like a share of the whole space, it could let an intruder back in. */
    ROLE(true),
    JOIN_TOKEN(false);

    private final boolean isSuspendable;

    OriginKind(boolean isSuspendable) {
        this.isSuspendable = isSuspendable;
    }

    /**
     * Whether the thing always stops working until it is reviewed. The others are only shown: one forgotten password
     * must not disable all accounts that an administrator has created.
     */
    public boolean isSuspendable() {
        return isSuspendable;
    }

    /** The name in the API and the database, such as {@code storage-policy}. */
    public String text() {
        return LowerCase.of(name()).replace('_', '-');
    }

    static OriginKind parse(String text) {
        return valueOf(UpperCase.of(text).replace('-', '_'));
    }

    /** Whether the target is an account, which an intruder could take over or promote in this way. */
    boolean controlsAccount() {
        return this == ACCOUNT || this == ADMINISTRATOR || this == EMAIL;
    }

    /** Whether a change by another account leaves the earlier one some control, as over the server behind a store. */
    boolean hasSeveralOrigins() {
        return this == STORE || this == ACCOUNT || this == OBJECT_LOCK || this == ROLE || this == MEMBER;
    }
}
