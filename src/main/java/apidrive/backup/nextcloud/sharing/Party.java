package apidrive.backup.nextcloud.sharing;

import apidrive.common.text.LowerCase;

/** A person, a group or an {@link Area} by its id in Nextcloud. Each has an account and a space in the drive. */
record Party(Type type, String id) {
    enum Type {
        PERSON,
        GROUP,
        AREA
    }

    static Party person(String uid) {
        return new Party(Type.PERSON, uid);
    }

    static Party group(String gid) {
        return new Party(Type.GROUP, gid);
    }

    /** A part of the key of an item, so it must stay the same in later versions. */
    @Override
    public String toString() {
        return LowerCase.of(type.name()) + ":" + id;
    }
}
