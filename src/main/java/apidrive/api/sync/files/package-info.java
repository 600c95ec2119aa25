/**
 * The files of the sync apps: WebDAV on a {@link apidrive.directory.protocols.sync.PersonalTree}.
 *
 * <p>Changes go through the methods of {@link apidrive.api.dav}. Listings and downloads are written here, because the
 * apps do not parse XML and HTTP in general: they look for certain prefixes, and take the date of a download for that
 * of the file.
 */
package apidrive.api.sync.files;
