package apidrive.directory.store;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.directory.right.Caller;

/** Lets the owner of a store ask for all its pieces to be verified now. Thread-safe. */
public record StoreVerification(Database database, Stores stores, Pieces pieces, InstantSource clock) {
    /** Makes the pieces due for the scrub, which reads them in the background. Throws like {@link Stores#remove}. */
    public void request(Optional<String> space, UUID id, Caller caller) {
        Store store = stores.list(space, caller).stream().filter(one -> one.id().equals(id)).findFirst()
                .orElseThrow(() -> NOT_FOUND.because("there is no such store"));
        database.run(connection -> {
            Stores.audit(connection, caller, "verify-store", space.orElse("all spaces") + " " + store.name());
        });
        pieces.verifySoon(id, clock.instant());
    }
}
