/**
 * The commands for files, folders and shares, such as {@code cp}, {@code ls} and {@code share}.
 *
 * <p>{@code DriveFiles} sends the requests for files and folders. {@code CpCommand} first finds all files to copy
 * ({@code CopyToDrive}, {@code CopyFromDrive}), so that it can show one progress bar. Then {@code CopyTasks} copies
 * several files at a time.
 *
 * <p>{@code FolderSync} compares two listings and uses the same transfers. {@code SyncState} shows which side
 * has changed a file since the last run. Times cannot show that, because clocks differ and programs set old times.
 */
package apidrive.client.files;
