package apidrive.backup.nextcloud.sharing;

/**
 * Where a file or folder belongs in the drive.
 *
 * @param path  without a slash at its end; empty for the top of the space
 * @param id    its file id in Nextcloud
 * @param label names it in the report
 */
record Location(Party space, String path, long id, boolean isFolder, String label) {
}
