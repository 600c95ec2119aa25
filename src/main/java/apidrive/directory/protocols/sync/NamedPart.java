package apidrive.directory.protocols.sync;

/** A part of an upload as a sync app sees it. {@code size} is in bytes. */
public record NamedPart(String name, int number, long size) {
}
