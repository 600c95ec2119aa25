package apidrive.directory.features.store;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.directory.base.right.Caller;

/**
 * Lets a caller ask for the pieces of a store to be verified now. The request changes only rows, so it reaches the
 * scrub on whichever node that runs. Thread-safe.
 */
public record StoreVerification(Database database, Pieces pieces, InstantSource clock) {

    /**
     * Makes pieces due for the scrub, which reads them in the background. Throws like {@link Stores#remove}.
     *
     * @param space the space whose pieces to verify, in one of its own stores or on a server; empty for the pieces of
     *              all spaces, in a shared store or on a server
     */
    public void request(Optional<String> space, UUID id, Caller caller) {
        Optional<Integer> number = database.inTransaction(connection -> {
            Optional<Integer> owner = Stores.owner(connection, space, caller);
            Store store = StoreRows.find(connection, id)
                    .filter(found -> found.space().equals(owner) || found.address().kind() == StoreKind.SERVER)
                    .orElseThrow(() -> NOT_FOUND.because("there is no such store"));
            Stores.audit(connection, caller, "verify-store", space.orElse("all spaces") + " " + store.name());
            return owner;
        });
        pieces.verifySoon(id, number, clock.instant());
    }

    /** Makes the pieces on all servers due for the scrub. */
    public void requestForServers() {
        database.autocommit(StoreRows::all).stream().filter(store -> store.address().kind() == StoreKind.SERVER)
                .forEach(server -> pieces.verifySoon(server.id(), clock.instant()));
    }
}
