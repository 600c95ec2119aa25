package apidrive.directory.features.store;

import java.util.UUID;

import apidrive.common.wire.Digest;

/**
 * The encrypted object of a private content, or of one part of it.
 *
 * @param pin that of its chunks; equal to {@code content} unless it is a part
 */
public record Movable(int space, UUID content, UUID pin, Digest root) {
}
