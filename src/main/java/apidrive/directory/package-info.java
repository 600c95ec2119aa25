/**
 * The directory: folders, files, their versions and rights, as rows in PostgreSQL. The bytes of files are chunks in
 * the network. For each content the directory has the root, the hashes, and the pin
 * ({@link apidrive.cluster.release.PinId}) that keeps its chunks.
 *
 * <p>A space contains entries, which are folders and files. An entry refers to its folder, so a folder is renamed,
 * moved or deleted by one UPDATE, however much it contains. A file has versions, and each version has a content.
 * Copies share contents. The transaction that deletes the last version with a content also releases its pin.
 *
 * <p>Each {@link Change} is atomic: it checks the client's preconditions and rights, and adds a row to the log of
 * changes. Concurrent writes and deletions of one caller in one private space commit together
 * ({@link SharedTransactions}). The rules are the same either way: they read a {@link LockedPath}, and return
 * {@link PendingRows}.
 *
 * <p>A transaction that writes or deletes a file takes a shared advisory lock on the space; a transaction that moves
 * or deletes a folder takes it exclusively. So no file is added to a folder that is being deleted. Locking the row of
 * each folder in a path was rejected: it took a fifth of the time of writing a small file. A name that does not exist
 * is not locked: the loser of a race for it violates a unique index, and runs again.
 *
 * <p>Each transaction ends by charging what it has added to the {@linkplain apidrive.directory.ledger ledger}.
 *
 * <p>{@link PathLookup} finds a path together with the caller's rights, for all protocols. Rights only add up: there
 * are no denials. A {@link apidrive.directory.features.share.Share} belongs to its entry and moves with it. An entry that the
 * caller may not see gives the same answers as one that does not exist.
 *
 * <p>Statements that walk the tree use LATERAL subqueries. With a join, PostgreSQL may read the whole space for each
 * level, because its statistics describe an average space. For the same reason, the primary keys of {@code entry} and
 * {@code version} contain the space, but do not begin with it.
 *
 * <p>S3 sees the same rows: a {@link Bucket} is a folder at the top of a space, and a key is a path below it. A file
 * behind a delete marker is in the trash ({@link apidrive.directory.protocols.s3.KeyHistory}), so no other query needs to know
 * about markers.
 *
 * <p>Paths were not chosen as keys, because renaming a folder of 10,000 files would then change 10,000 rows. A version
 * has only one content. After a multipart upload, that content lists the parts ({@link apidrive.object.PartList}).
 */
package apidrive.directory;
