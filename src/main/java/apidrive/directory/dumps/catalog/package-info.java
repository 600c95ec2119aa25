/**
 * The rows that a backup reads, and that a restore changes. The {@link apidrive.directory.dumps.catalog.BackupCatalog}
 * lists everything that has stored bytes. {@link apidrive.directory.dumps.catalog.RestoreRows} keep a drive closed
 * until these bytes are back. {@link apidrive.directory.dumps.catalog.SpaceTree} lists a space for an export; it
 * checks no rights, because its caller has the database.
 */
package apidrive.directory.dumps.catalog;
