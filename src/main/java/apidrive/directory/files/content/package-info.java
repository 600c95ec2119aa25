/**
 * Looks at the stored bytes of all spaces together: lists them, records which lack copies, and counts and checks those
 * of small files, which lie in their rows instead of in chunks.
 */
package apidrive.directory.files.content;
