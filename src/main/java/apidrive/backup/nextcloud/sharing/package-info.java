/**
 * Brings Nextcloud's team folders, shares, links, mounts, favourites and tags. Each reader turns its tables into
 * items, and reports what the drive cannot express; access then becomes
 * narrower, never wider. {@link apidrive.backup.nextcloud.sharing.Items} sends only those that the drive lacks.
 *
 * <p>Nextcloud's table of mounts is a cache that can be months old. So each tree is computed from the shares and team
 * folders, and that table only reveals mounts of other kinds.
 */
package apidrive.backup.nextcloud.sharing;
