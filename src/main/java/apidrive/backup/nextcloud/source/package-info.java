/** What all parts of an import share: the Nextcloud that they read, the drive that they call, and the report. */
package apidrive.backup.nextcloud.source;
