/** Counts and checks the bytes of small files, which lie in their rows of the directory instead of in chunks. */
package apidrive.directory.inline;
