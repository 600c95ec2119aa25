/** The places that store the files of a backup. */
package apidrive.backup.storage;
