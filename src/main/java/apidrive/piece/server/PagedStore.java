package apidrive.piece.server;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.piece.ByteStore;

/** A store that lists its keys with one call for each page, so that no connection is held in between. */
abstract class PagedStore implements ByteStore {
    /** Returns a page like {@link PieceTable#keysAfter}. */
    abstract List<UUID> keysAfter(Optional<UUID> after);

    @Override
    public final boolean list(Consumer<List<UUID>> pages) {
        List<UUID> page = keysAfter(Optional.empty());
        while (!page.isEmpty()) {
            pages.accept(page);
            page = keysAfter(Optional.of(page.getLast()));
        }
        return true;
    }
}
