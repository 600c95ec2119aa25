/**
 * The values that describe one version of a file: a {@link VersionDraft} is about to be written, and a
 * {@link FileVersion} has been.
 */
package apidrive.directory.files.version;
