/**
 * What every part of the directory needs: the {@code connection} to its database, the {@code path} of a file, the
 * {@code identity} of a client and its {@code right}s, the {@code origin} of each grant, and {@code secret}s. Nothing
 * here reads or changes a file.
 */
package apidrive.directory.base;
