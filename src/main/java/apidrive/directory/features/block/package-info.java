/**
 * The directory's copy of the block list of a closed network. Nodes refuse entries of earlier epochs, so after a
 * restore the full nodes sign this copy again. They do not sign their own lists: a node that was cut off with the old
 * directory would then make its entries valid.
 */
package apidrive.directory.features.block;
