/**
 * Finds objects and streams their bytes. {@link apidrive.object.read.ObjectLookup} finds an object by its hash or
 * root. {@link apidrive.object.read.ObjectReader} reads the root chunk and returns an
 * {@link apidrive.object.read.OpenObject}, which can read any range. {@link apidrive.object.read.ReadAhead} fetches
 * the leaves shortly before they are needed.
 */
package apidrive.object.read;
