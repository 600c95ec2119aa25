/** Names a file or folder: by its {@link FilePath}, or by its {@link EntryId}, which survives a move. */
package apidrive.directory.base.path;
