/**
 * What the directory knows about the master key, without which no dump can be read. After the key is replaced,
 * {@link ReencryptionJob} moves the {@link StoredSecrets} to the new one. {@link SavedMasterKeys} records that an
 * administrator has a copy of it.
 */
package apidrive.directory.dumps.key;
