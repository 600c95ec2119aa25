package apidrive.directory.protocols.sync;

import apidrive.directory.base.identity.Account;

/** The kinds of recipients that sync apps know. An address, everybody and the users of a bucket count as a group. */
public enum ShareType {
    PERSON(0), GROUP(1), LINK(3);

    private final int number;

    ShareType(int number) {
        this.number = number;
    }

    public static ShareType of(Account recipient) {
        return recipient.isGroup() ? GROUP : PERSON;
    }

    /** The number by which the apps name it. */
    public int number() {
        return number;
    }
}
