package apidrive.postgres.raft;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.microraft.statemachine.StateMachine;

/** The replicated state machine: one {@link Revision}. Used only by the Raft thread. */
final class RegisterMachine implements StateMachine {
    private final Supplier<List<Voter>> voters;
    private Revision current = Revision.NONE;

    RegisterMachine(Supplier<List<Voter>> voters) {
        this.voters = voters;
    }

    long version() {
        return current.version();
    }

    @Override
    public Committed runOperation(long index, Object operation) {
        Revision next = (Revision) operation;
        boolean isNext = next.version() == current.version() + 1;
        if (isNext) {
            current = next;
        }
        return new Committed(index, current, voters.get(), isNext);
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        chunks.accept(current);
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
        current = (Revision) chunks.get(0);
    }

    @Override
    public Revision getNewTermOperation() {
        return Revision.NONE;
    }
}
