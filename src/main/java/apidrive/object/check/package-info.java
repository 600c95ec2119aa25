/**
 * Checks that stored objects are complete. For each page, {@link TreeCheck} collects chunk ids with a {@link TreeScan}
 * and asks the replicas which of them they have. {@link TreeFindings} turns the answers into findings. A
 * {@link TreeCursor} lets the next page continue within a large object.
 */
package apidrive.object.check;
