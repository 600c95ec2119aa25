/** The commands {@code restore-backup} and {@code export}, which open a node's databases without starting it. */
package apidrive.app.backup;
