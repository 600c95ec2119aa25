/**
 * The choices that are equal on all nodes of a drive, such as what clients may do without signing in.
 *
 * <p>{@link apidrive.directory.features.policy.DrivePolicy} is the value. Administrators change it in the directory,
 * and {@link apidrive.directory.features.policy.Policies} keeps the last known one on each node. A node's setting
 * overrides a choice. The node records that in the directory, so that a node which joins without the setting does not
 * open a closed drive. The setting is not copied into the choice itself: it would then stay in force after its
 * removal.
 */
package apidrive.directory.features.policy;
