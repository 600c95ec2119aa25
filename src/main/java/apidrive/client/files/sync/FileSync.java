package apidrive.client.files.sync;

import java.io.IOException;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.files.FileHash;
import apidrive.client.files.FileMetadata;

/** Compares one file of the source with that of the target, and copies what differs. Thread-safe. */
record FileSync<S, T>(SyncDirection<S, T> direction, SyncState state) {
    /** What a sync does with a file. TOUCH changes only its date or executable bit. */
    enum Action { NONE, TOUCH, ADD, REPLACE, CONFLICT }

    /** Returns what {@link #run} would do. */
    Action plan(String path, S file, Optional<T> existing) throws IOException, InterruptedException {
        Action action = compare(path, direction.sourceBytes(file), targetBytes(existing));
        if (action != Action.NONE) {
            return action;
        }
        FileMetadata target = direction.targetMetadata(existing.get());
        return metadataChange(path, file, action).missingIn(target).isEmpty() ? Action.NONE : Action.TOUCH;
    }

    /** Syncs a file; returns false if the target has its bytes already. */
    boolean run(String path, S file, Optional<T> existing, Progress progress)
            throws IOException, InterruptedException {
        Fingerprint source = direction.sourceBytes(file);
        Optional<Fingerprint> target = targetBytes(existing);
        Action action = compare(path, source, target);
        FileHash hash = action == Action.NONE ? hashOnDrive(source, target.orElseThrow()) : source.hash();
        MetadataChange change = metadataChange(path, file, action);
        Optional<FileMetadata> result;
        if (action == Action.NONE) {
            FileMetadata missing = change.missingIn(direction.targetMetadata(existing.get()));
            result = direction.touch(path, existing.get(), missing, progress);
            progress.advance(direction.size(file));
        } else {
            state.beginCopy(path, hash);
            Optional<T> replaceable = action == Action.REPLACE ? existing : Optional.empty();
            result = direction.copy(path, file, change.values(), replaceable, progress);
        }
        state.put(path, hash);
        if (result.isPresent()) {
            state.putMetadata(path, change, result.get());
        }
        return action != Action.NONE && result.isPresent();
    }

    private MetadataChange metadataChange(String path, S file, Action action) throws IOException {
        FileMetadata source = direction.sourceMetadata(file);
        return switch (action) {
            case ADD, CONFLICT -> MetadataChange.forNewFile(source);
            case REPLACE -> MetadataChange.forNewBytes(source, state.sourceMetadata(path));
            case NONE, TOUCH -> MetadataChange.forEqualBytes(source, state.sourceMetadata(path));
        };
    }

    private Optional<Fingerprint> targetBytes(Optional<T> existing) throws IOException, InterruptedException {
        return existing.isEmpty() ? Optional.empty() : direction.targetBytes(existing.get());
    }

    /** Compares the bytes of both sides. Throws a {@link CommandFailure} if only the target changed. */
    private Action compare(String path, Fingerprint source, Optional<Fingerprint> existing) throws IOException {
        if (existing.isEmpty()) {
            return Action.ADD;
        }
        Fingerprint target = existing.get();
        FileHash onDrive = hashOnDrive(source, target);
        if (source.matches(onDrive) && target.matches(onDrive)) {
            return Action.NONE;
        }
        state.recoverSource(path, source);
        state.recoverTarget(path, target);
        if (state.wasSynced(path, source)) {
            throw changedInTarget();
        }
        return state.wasSynced(path, target) ? Action.REPLACE : Action.CONFLICT;
    }

    private static FileHash hashOnDrive(Fingerprint source, Fingerprint target) throws IOException {
        return source instanceof Fingerprint.Remote ? source.hash() : target.hash();
    }

    static CommandFailure changedInTarget() {
        return new CommandFailure(ExitCode.INCOMPLETE, "it is new or changed in the target and stays as it is; "
                + "sync in the other direction, or delete it there");
    }
}
