/** The commands of {@code apidrive directory}, which bring the directory back after a loss, or secure it. */
package apidrive.backup.recovery;
