/**
 * Spaces, folders, files and their versions. {@code lookup} finds a path, {@code change} changes it, and {@code rows}
 * has the statements for both. {@code quota} counts and limits what is stored. {@code log}, {@code history},
 * {@code trash} and {@code rewind} keep the past.
 *
 * <p>A space contains entries, which are folders and files. An entry refers to its folder, so a folder is renamed,
 * moved or deleted by one UPDATE, however much it contains. A file has versions, and each version has a content.
 * Copies share contents. The transaction that deletes the last version with a content also releases its pin.
 *
 * <p>Paths were not chosen as keys, because renaming a folder of 10,000 files would then change 10,000 rows. A version
 * has only one content. After a multipart upload, that content lists the parts ({@link apidrive.object.PartList}).
 */
package apidrive.directory.files;
