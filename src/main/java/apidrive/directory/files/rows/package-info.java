/**
 * The statements on the tables {@code entry}, {@code version}, {@code content}, {@code trash} and {@code lock}. They
 * run in the transaction of their caller, and check no rights, so only the directory may use them.
 */
package apidrive.directory.files.rows;
