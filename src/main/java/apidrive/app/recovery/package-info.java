/** The commands of {@code apidrive directory}, which bring the directory back after a loss. */
package apidrive.app.recovery;
