/**
 * Brings files and folders back from a restore point into the running drive. They are ordinary uploads of the
 * administrator, so quotas, history and the log apply. Loading the point's dump was rejected: it needs a second
 * PostgreSQL and minutes, for one file.
 */
package apidrive.backup.files;
