package apidrive.piece;

import java.util.function.BooleanSupplier;

/**
 * The checks that the deletion of pieces needs from its node.
 *
 * @param isReplaced   whether this node's database is a copy whose original runs too. The two may have a directory
 *                     each, with the same epoch, and the other one may still need the pieces
 * @param isLowOnSpace whether the chunks of moved contents should go before the restore window ends
 * @param confirm      commits a write under the directory's job lock, or throws
 */
public record DeletionGuards(BooleanSupplier isReplaced, BooleanSupplier isLowOnSpace, Runnable confirm) {
}
