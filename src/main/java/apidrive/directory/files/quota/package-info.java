/**
 * The ledger: what each payer has stored. A payer is a space, or the {@linkplain apidrive.object.owner owner} of data
 * outside private spaces. Three rules use it, and no other code limits what is stored:
 *
 * <ol>
 * <li>Current files fit the quota, exactly. So do unfinished uploads. The number of files fits the drive's limit for
 *     each space, which may lag by seconds. {@link apidrive.directory.files.quota.Ledger} checks these.
 * <li>History fits its budget ({@link apidrive.directory.files.history}). Deleted bytes stay for the restore window,
 *     unless the drive is short of room ({@link apidrive.cluster.release.PinReleaseJob}).
 * <li>On a full disk, only reading, deleting, signing in and administration work
 *     ({@link apidrive.common.sql.DirectoryRoom}).
 * </ol>
 *
 * <p>Writers append differences, mostly through triggers, and the job "fold" adds them to the payer's row. So only
 * writers with a quota wait for each other, and setting a quota counts nothing. The price is that moving a folder to
 * the trash or back reads the sizes of its files. A difference can also say where the bytes are, and the fold then
 * adds it to {@code ledger_detail}, from which the storage pages read.
 *
 * <p>The ledger has the stored bytes of a space, and not its history: copies share their bytes, so a writer cannot
 * tell cheaply whether only history still uses them. A price for each row of the directory was rejected, because
 * people could not predict it: an empty space could be full of its own log.
 */
package apidrive.directory.files.quota;
