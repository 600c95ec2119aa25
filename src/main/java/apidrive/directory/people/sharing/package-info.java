/**
 * The team folders, shares, mounts, favourites and tags that an import brings. Each is an <i>item</i>, which
 * {@link apidrive.directory.people.sharing.ItemAdditions} adds and {@link apidrive.directory.people.sharing.ItemEnds}
 * ends, by the ordinary operations. A row of {@link apidrive.directory.people.sharing.ImportedItem} records it.
 *
 * <p>No item is changed in place. The import ends it before files move and adds it again afterwards, so an old mount
 * never takes the name of a new file, and an old share never shows one.
 */
package apidrive.directory.people.sharing;
