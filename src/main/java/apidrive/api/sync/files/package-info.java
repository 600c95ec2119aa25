/**
 * The files of the sync apps: WebDAV on a {@link apidrive.directory.protocols.sync.PersonalTree}.
 *
 * <p>Changes go through the methods of {@link apidrive.api.dav}, which also writes the XML of listings. Properties and
 * downloads are computed here, because the apps expect their own: they take the date of a download for that of the
 * file, for example.
 */
package apidrive.api.sync.files;
