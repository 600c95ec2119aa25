/**
 * Checks that stored objects are complete. For each page, {@link apidrive.object.check.TreeCheck} collects chunk ids
 * with a {@link apidrive.object.check.TreeScan} and asks the replicas which of them they have.
 * {@link apidrive.object.check.TreeFindings} turns the answers into findings. A
 * {@link apidrive.object.check.TreeCursor} lets the next page continue within a large object.
 */
package apidrive.object.check;
