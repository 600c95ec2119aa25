/**
 * The rows that say where contents are stored when they are not chunks: stores, the storage policies of spaces, piece
 * sets and pieces. The package {@code apidrive.piece} moves the bytes.
 */
package apidrive.directory.features.store;
