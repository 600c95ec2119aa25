package apidrive.directory.features.store;

import java.util.List;

/**
 * A section of a content, with all its pieces in the order of their numbers.
 *
 * @param number from 0
 */
public record Stripe(PieceSet set, int number, List<Piece> pieces) {
}
