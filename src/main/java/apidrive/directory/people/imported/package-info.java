/**
 * The people, groups and devices that an import brings from Nextcloud.
 *
 * <p>Each imported account has a row with what Nextcloud last said of it. A later run applies a value only if it has
 * changed in Nextcloud, and if the drive still has the earlier one. So an import never undoes what a person or an
 * administrator has changed here. {@link ImportedAccounts} does this for accounts, groups and quotas, and
 * {@link ImportedDevices} for app passwords. The command plans its run with {@link KnownAccount}.
 */
package apidrive.directory.people.imported;
