/** The command that searches the names and contents of files. */
package apidrive.client.files.find;
