/**
 * Who a client is ({@link Identity}), whether it still has its access ({@link AccessCheck}), and the record of what it
 * has done ({@link Audit}). Signing in is a higher layer, {@link apidrive.directory.people}.
 */
package apidrive.directory.base.identity;
