/** Spaces as a whole: their creation and settings, their lock, and the keys of those that clients encrypt. */
package apidrive.directory.files.space;
