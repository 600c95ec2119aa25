package apidrive.directory.base.right;

import java.util.UUID;

import apidrive.directory.base.secret.Secret;

/** The subjects of rights, as the table {@code right} names them. */
public final class Subjects {
    /** All clients. Anonymous clients are still limited by the node's public access setting. */
    public static final String EVERYBODY = "everybody";
    /** Clients of SOS and dtfc, whose protocols decide which files they may write. */
    static final String PROTOCOL = "protocol";
    /** All clients that are signed in with an account. Only the ACLs of S3 name it. */
    public static final String ACCOUNTS = "accounts";
    /** The share of a bucket that is open to others. No caller has this subject. */
    public static final String BUCKET = "bucket";
    /**
     * An SQL condition on {@code subject} and {@code space}: whether the number of such shares has a limit. Each
     * public file of Hifadhi is a share with everybody, and each grant one with an address, so these have none.
     */
    public static final String HAS_SHARE_LIMIT =
            "(subject LIKE 'account %' OR space NOT IN (SELECT space FROM directory.space WHERE name = 'hifadhi'))";
    /** Marks a {@linkplain Caller#asGuest guest}. No right names it. */
    static final String GUEST = "guest";
    /** Begins the mark of a {@linkplain Caller#askedBy file's address}. No right names it. */
    static final String ASKED_BY = "asked by ";
    static final String LINK = "link ";
    private static final String ACCOUNT = "account ";

    private Subjects() {
    }

    /** An account or a group. */
    public static String account(UUID id) {
        return ACCOUNT + id;
    }

    /** The members of a group that have this role or a higher one. {@code owner} is its {@link #account} subject. */
    public static String withRole(GroupRole role, String owner) {
        return prefix(role) + owner.substring(ACCOUNT.length());
    }

    /** The part of a subject {@link #withRole} that comes before the id. */
    static String prefix(GroupRole role) {
        return role == GroupRole.VIEWER ? ACCOUNT : role.text() + " ";
    }

    public static boolean isAccount(String subject) {
        return subject.startsWith(ACCOUNT);
    }

    /** An IPv4 address or an IPv6 /64 network, in the format of {@link apidrive.http.limit.ClientAddresses#client}. */
    public static String address(String client) {
        return "address " + client;
    }

    /** An uploader without an account. */
    public static String secret(String secret) {
        return "secret " + Secret.hash(secret);
    }

    public static String link(String secret) {
        return LINK + Secret.hash(secret);
    }
}
