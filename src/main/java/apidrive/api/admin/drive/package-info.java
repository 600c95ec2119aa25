/**
 * The admin resources for the drive: accounts, files, shares, stores, releases, checks, backups and the master key.
 */
package apidrive.api.admin.drive;
