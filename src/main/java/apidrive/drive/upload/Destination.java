package apidrive.drive.upload;

import java.util.function.Function;
import java.util.function.LongSupplier;

import apidrive.directory.files.version.VersionDraft;

/**
 * Where an upload goes if it is not simply the file at a path: an S3 key, a part, or a name that depends on the bytes.
 *
 * @param room   may run before the bytes are read: checks rights and conditions; returns how many bytes fit the quota
 * @param access may run on another thread while they are read: checks rights, and must not use the request
 * @param commit runs when the bytes are durable: one transaction that checks everything again, and records them
 */
public record Destination<T>(String space, LongSupplier room, Runnable access, Function<VersionDraft, T> commit) {
    /** A destination whose {@code room} checks no condition of the request. */
    public Destination(String space, LongSupplier room, Function<VersionDraft, T> commit) {
        this(space, room, room::getAsLong, commit);
    }

    /** A destination in a public space that has no quota; only {@code commit} checks rights. */
    public static <T> Destination<T> inPublic(String space, Function<VersionDraft, T> commit) {
        return new Destination<>(space, () -> Long.MAX_VALUE, commit);
    }

    Destination<T> beforeCommit(Runnable step) {
        return new Destination<>(space, room, access, draft -> {
            step.run();
            return commit.apply(draft);
        });
    }
}
