package apidrive.client.files.rewind;

import java.util.Locale;

/** What a rewind does with a file or folder. One may have several effects. */
enum Effect {
    RESTORE("back from the trash", false),
    MOVE("back to an earlier name or folder", false),
    REVERT("back to an earlier content", false),
    TRASH("to the trash, because created since", false),
    LOST("cannot come back, because the history has no version from then or before", true),
    OLDER("back to an older version, because the history no longer has the one from then", true),
    SHARED("back to where a share or link applies", true),
    KEPT("changed by others since; their work stays, unless you choose it with --also ID,ID or --also all", true);

    private final String description;
    private final boolean isWarning;

    Effect(String description, boolean isWarning) {
        this.description = description;
        this.isWarning = isWarning;
    }

    /** The name in the API and in the output. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Follows the number of files and folders in the summary. */
    String description() {
        return description;
    }

    /** Whether a real run names these files too. */
    boolean isWarning() {
        return isWarning;
    }
}
