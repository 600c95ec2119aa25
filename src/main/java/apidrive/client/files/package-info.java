/**
 * The commands for files and folders, such as {@code ls}, {@code mv} and {@code rm}. {@link DriveFiles} sends the
 * requests for them, and for the commands in the packages below this one.
 */
package apidrive.client.files;
