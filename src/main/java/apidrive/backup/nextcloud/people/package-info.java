/**
 * Imports the people, groups and devices of a Nextcloud.
 *
 * <p>{@link Users} reads them, with {@link SingleSignOn} for those of LDAP and OpenID Connect, and
 * {@link AppPasswords} reads their devices. {@link Plan} compares them with the drive, and chooses their short names,
 * so a dry run shows what a real one does. {@link People} sends only those that have changed since the last run.
 */
package apidrive.backup.nextcloud.people;
