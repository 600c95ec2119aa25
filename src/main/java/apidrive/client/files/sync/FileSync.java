package apidrive.client.files.sync;

import java.io.IOException;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.files.FileMetadata;

/** Compares one file of the source with that of the target, and copies what differs. Thread-safe. */
record FileSync<S, T>(SyncDirection<S, T> direction, SyncState state) {
    /** What a sync does with a file. TOUCH changes only its date or executable bit. */
    enum Action { NONE, TOUCH, ADD, REPLACE, CONFLICT }

    /** Returns what {@link #run} would do. */
    Action plan(String path, S file, Optional<T> existing) throws IOException, InterruptedException {
        Action action = existing.isEmpty() ? Action.ADD : compare(path, direction.sourceDigest(file), existing.get());
        if (action != Action.NONE) {
            return action;
        }
        FileMetadata target = direction.targetMetadata(existing.get());
        return metadataChange(path, file, action).missingIn(target).isEmpty() ? Action.NONE : Action.TOUCH;
    }

    /** Syncs a file; returns false if the target has its bytes already. */
    boolean run(String path, S file, Optional<T> existing, Progress progress)
            throws IOException, InterruptedException {
        String digest = direction.sourceDigest(file);
        Action action = existing.isEmpty() ? Action.ADD : compare(path, digest, existing.get());
        MetadataChange change = metadataChange(path, file, action);
        Optional<FileMetadata> result;
        if (action == Action.NONE) {
            FileMetadata missing = change.missingIn(direction.targetMetadata(existing.get()));
            result = direction.touch(path, existing.get(), missing, progress);
            progress.advance(direction.size(file));
        } else {
            state.beginCopy(path, digest);
            Optional<T> replaceable = action == Action.REPLACE ? existing : Optional.empty();
            result = direction.copy(path, file, change.values(), replaceable, progress);
        }
        state.put(path, digest);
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

    /** Compares the bytes of both sides. Throws a {@link CommandFailure} if only the target changed. */
    private Action compare(String path, String sourceDigest, T existing) throws IOException, InterruptedException {
        Optional<String> targetDigest = direction.targetDigest(existing);
        if (targetDigest.isEmpty()) {
            return Action.ADD;
        }
        if (targetDigest.get().equals(sourceDigest)) {
            return Action.NONE;
        }
        state.recoverSource(path, sourceDigest);
        state.recoverTarget(path, targetDigest.get());
        if (state.wasSynced(path, sourceDigest)) {
            throw changedInTarget();
        }
        return state.wasSynced(path, targetDigest.get()) ? Action.REPLACE : Action.CONFLICT;
    }

    static CommandFailure changedInTarget() {
        return new CommandFailure(ExitCode.INCOMPLETE, "it is new or changed in the target and stays as it is; "
                + "sync in the other direction, or delete it there");
    }
}
