/**
 * Records who is responsible: every grant has the account and the credential that made it, and the time.
 *
 * <p>{@link Origins} writes a row in the transaction that creates or changes a grant of any {@link OriginKind}.
 * {@link apidrive.directory.people.review} reads these rows. Columns in the table of each kind were rejected: a grant
 * that several people have changed belongs in the review of each.
 */
package apidrive.directory.base.origin;
