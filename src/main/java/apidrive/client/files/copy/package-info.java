/**
 * The command {@code cp}, and the transfers that {@code sync} uses too. {@link CpCommand} first finds all files to
 * copy ({@link CopyToDrive}, {@link CopyFromDrive}), so that it can show one progress bar. Then {@link CopyTasks}
 * copies several files at a time.
 */
package apidrive.client.files.copy;
