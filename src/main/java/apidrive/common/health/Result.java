package apidrive.common.health;

import apidrive.common.text.LowerCase;

/** The result of a {@link Check}, from the best to the worst. Metrics show the ordinal. */
public enum Result {
    /** The check has run lately, and found nothing wrong. */
    OK,
    /** Something needs attention, but can wait until tomorrow. */
    WARNING,
    /** The check has failed, or has not run lately. */
    UNKNOWN,
    /** Data is unreadable, or the drive cannot do its work. */
    CRITICAL;

    /** The name in answers, such as {@code warning}. */
    public String text() {
        return LowerCase.of(name());
    }
}
