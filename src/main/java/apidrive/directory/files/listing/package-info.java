/** Reads what people browse: the entries of a folder, and the versions of a file. */
package apidrive.directory.files.listing;
