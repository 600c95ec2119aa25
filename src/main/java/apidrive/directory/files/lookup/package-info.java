/**
 * Finds files and folders. {@link PathLookup} finds a path together with the caller's rights, for all protocols.
 * Rights only add up: there are no denials. An entry that the caller may not see gives the same answers as one that
 * does not exist.
 *
 * <p>Statements that walk the tree use LATERAL subqueries. With a join, PostgreSQL may read the whole space for each
 * level, because its statistics describe an average space. For the same reason, the primary keys of {@code entry} and
 * {@code version} contain the space, but do not begin with it.
 *
 * <p>S3 sees the same rows: a {@link Bucket} is a folder at the top of a space, and a key is a path below it. A file
 * behind a delete marker is in the trash, so no other query needs to know about markers.
 */
package apidrive.directory.files.lookup;
