/**
 * Generates the reference pages from the code, one class for each page.
 *
 * <p>The pages are committed, so that a code host shows them. {@link apidrive.docs.ReferencePagesTest} fails when one
 * is stale, and renews them on request. Generating them in the build was rejected: some need a database or a running
 * node, and a reviewer would not see how a change reads.
 */
package apidrive.docs;
