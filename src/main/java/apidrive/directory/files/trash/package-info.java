/** The {@link Trash} of each space, and the job that deletes its items when their time has ended. */
package apidrive.directory.files.trash;
