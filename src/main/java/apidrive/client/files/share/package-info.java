/** The commands that create, change, list and delete shares. */
package apidrive.client.files.share;
