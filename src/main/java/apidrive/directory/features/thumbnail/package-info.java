/**
 * Stores thumbnails in the directory, where all nodes find them with one query and where they are deleted with their
 * content. As chunks, they would need pins, copies and repairs, although a node can make them again at any time.
 */
package apidrive.directory.features.thumbnail;
