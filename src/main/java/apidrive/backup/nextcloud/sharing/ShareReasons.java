package apidrive.backup.nextcloud.sharing;

import apidrive.backup.nextcloud.source.Report.Reason;

/** Why a share does not arrive as it was. */
final class ShareReasons {
    static final Reason OTHER_TYPE = new Reason(
            "These shares do not arrive: they are with other servers, teams (circles), Talk, Deck or another app.",
            "Share the files with a person or a group, or send a link.");
    static final Reason NOT_IN_FORCE = new Reason(
            "These shares do not arrive, because they do not work in Nextcloud: they have ended, their file is "
                    + "deleted, their maker is disabled, or a setting turns them off.",
            "Nothing needs to be done.");
    static final Reason NO_FILE = new Reason("These shares do not arrive, because their file or recipient does not.",
            "Share again when both are in the drive.");
    static final Reason VIEW_ONLY = new Reason(
            "These shares do not arrive, because they forbid downloads, which the drive cannot prevent.",
            "Allow the download in Nextcloud and run the import again, or make a link without a download button.");
    static final Reason PASSWORD = new Reason(
            "These links do not arrive, because their password is temporary, or the drive cannot check its hash.",
            "Set the password again in Nextcloud and run the import again, or make a new link.");
    static final Reason MAKER_MAY_NOT = new Reason(
            "These shares do not arrive, because their maker may not share all that is in the file or folder.",
            "Ask an editor of the team folder to share it again.");
    static final Reason FEWER_RIGHTS = new Reason(
            "These shares give less than before: their maker has fewer rights in a part of the folder, or the "
                    + "recipient has a second share of it that lasts longer.", "Check their rights afterwards.");
    static final Reason WITHOUT_PART = new Reason(
            "These shares do not show the restricted folders, and files with advanced permissions, that are in them.",
            "Share these on their own afterwards.");
    static final Reason STOPPED = new Reason(
            "These links arrive but do not work, because their owner is disabled or only a viewer of the team folder.",
            "A link works again at its address when a manager or an administrator takes it over.");
    static final Reason NO_RESHARING = new Reason(
            "The recipients of these shares can no longer share them further. What they have shared arrives, and "
                    + "belongs to the owner of the files.",
            "Tell them to ask the owner, or move the files to a group.");
    static final Reason LONG_NOTE = new Reason("The notes of these shares are cut off, because they are too long.",
            "Put the whole text into a file.");

    private ShareReasons() {
    }
}
