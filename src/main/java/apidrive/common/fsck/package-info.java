/**
 * The types that all consistency checks share. A {@link Check} compares data one page at a time while the node is
 * running, and returns a {@link Finding} for each fault, with a repair if there is one. Each check is in the package
 * of the data that it compares.
 */
package apidrive.common.fsck;
