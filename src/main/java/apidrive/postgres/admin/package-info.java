/**
 * Tells administrators where the directory is, how its servers are, and whether a machine may fail
 * ({@link FaultTolerance}). {@link SwitchResource} lets them choose another primary.
 */
package apidrive.postgres.admin;
