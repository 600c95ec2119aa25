/**
 * Finds objects and streams their bytes. {@link ObjectLookup} finds an object by its hash or root.
 * {@link ObjectReader} reads the root chunk and returns an {@link OpenObject}, which can read any range.
 * {@link ReadAhead} fetches the leaves shortly before they are needed.
 */
package apidrive.object.read;
