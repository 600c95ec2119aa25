/** The commands that create, list and delete shares. */
package apidrive.client.files.share;
