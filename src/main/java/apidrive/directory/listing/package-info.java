/** Reads what people browse: the entries of a folder, the versions of a file, and searches by name. */
package apidrive.directory.listing;
