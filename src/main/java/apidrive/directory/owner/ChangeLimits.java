package apidrive.directory.owner;

import java.sql.SQLException;

import apidrive.common.owner.Owner;
import apidrive.directory.Action;
import apidrive.directory.Change;
import apidrive.directory.Transactions;
import apidrive.object.owner.OwnerLimits;

/** Applies the limits of owners to changes of public spaces, and to moves. A final deletion is never refused. */
public record ChangeLimits(OwnerLimits limits) implements Transactions.OwnerCheck {
    @Override
    public void beforeTransferTo(String space, Owner client) {
        limits.admitTransfer(Owner.ofSpace(space), client);
    }

    @Override
    public void on(Change change, Action action) throws SQLException {
        Owner owner = change.caller().owner();
        limits.addLog(change.connection(), owner, change.rows().logBytes());
        if (action == Action.TRASH || action == Action.DELETE || action == Action.PURGE) {
            limits.checkDeletion(change.connection(), owner, action == Action.TRASH);
        } else {
            limits.check(change.connection(), owner, action == Action.WRITE, -1);
        }
        for (Owner other : change.ownersOfMoved()) {
            if (!other.id().equals(owner.id()) && !change.caller().isAdministrator()) {
                limits.check(change.connection(), other, true, -1);
            }
        }
    }
}
