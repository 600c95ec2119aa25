/**
 * Imports a whole Nextcloud. The command runs on Nextcloud's machine, reads its settings, database and data folder,
 * and sends what it finds to the routes of {@link apidrive.backup.intake}. {@code people} has accounts, groups and
 * devices, {@code sharing} team folders, shares and links, and {@code files} the files with their versions and trash.
 *
 * <p>The command keeps no state. The drive records what it has got, by Nextcloud's ids and in the same transaction, so
 * a later run brings only what has changed, and a killed one can be run again. Where the drive cannot express a right,
 * the import gives the narrower one and reports it.
 *
 * <p>Reading through Nextcloud's WebDAV was rejected: it needs each person's password, and has neither hashes of
 * passwords nor tokens of devices.
 */
package apidrive.backup.nextcloud;
