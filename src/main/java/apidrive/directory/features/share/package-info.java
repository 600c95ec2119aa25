/**
 * Shares of files and folders, and the links that open them. A share is a row of rights, so every protocol checks it
 * in the same way.
 */
package apidrive.directory.features.share;
