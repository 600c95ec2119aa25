/**
 * The commands for files, folders and shares, such as {@code cp}, {@code ls} and {@code share}.
 *
 * <p>{@code DriveFiles} sends the requests for files and folders. {@code CpCommand} first finds all files to copy
 * ({@code CopyToDrive}, {@code CopyFromDrive}), so that it can show one progress bar. Then {@code CopyTasks} copies
 * several files at a time.
 *
 * <p>{@code FolderSync} compares two listings and uses the same transfers. It stores nothing about earlier runs, so it
 * works in one direction: without such a record, a file deleted on one side looks like a new file on the other.
 */
package apidrive.client.drive;
