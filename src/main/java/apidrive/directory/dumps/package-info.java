/**
 * Dumps of the directory, against mistakes and against the loss of all its database servers.
 *
 * <p>{@link DumpJob} has {@link DumpWriter} write a {@link Dump} after changes, at the {@link DumpPace}, and
 * {@link DumpSender} copy it to other nodes. Every node lists the dumps as {@link SignedDump}s, and thins them out by
 * itself. A restore loads a dump, and {@link Adoption} begins a new epoch.
 *
 * <p>Dumps are rows of their own, not objects. An object needs a pin, and a restored directory would not know the pins
 * of later dumps; reading an object also needs running nodes.
 */
package apidrive.directory.dumps;
