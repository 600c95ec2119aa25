/**
 * {@code apidrive storage}: shows and chooses where a space stores its files, and manages its stores. Each subcommand
 * calls the routes below {@code /api/drive/storage}; the server decides everything.
 */
package apidrive.client.storage;
