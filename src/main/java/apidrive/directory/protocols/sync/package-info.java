/** What the sync apps need of the directory beyond WebDAV: one tree for each person, and uploads in chunks. */
package apidrive.directory.protocols.sync;
