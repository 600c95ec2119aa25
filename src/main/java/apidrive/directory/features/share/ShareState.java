package apidrive.directory.features.share;

import apidrive.common.text.Keyword;
import apidrive.common.text.UpperCase;

/** Whether a share works, or else why not. If several reasons hold, the first of them counts. */
public enum ShareState implements Keyword {
    /** Its end has passed. */
    ENDED,
    /** The link has reached its download limit. */
    USED_UP,
    /** Its file or folder is in the trash. */
    IN_TRASH,
    /** The owner of the link may not share in its space now; see {@link LinkOwners}. */
    STOPPED,
    /** Administrators do not allow links to its owner now. */
    FORBIDDEN,
    /** The recipient's account is disabled. */
    DISABLED,
    ACTIVE;

    static ShareState parse(String text) {
        return valueOf(UpperCase.of(text).replace('-', '_'));
    }
}
