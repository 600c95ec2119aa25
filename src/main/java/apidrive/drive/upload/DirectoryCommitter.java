package apidrive.drive.upload;

import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;

import apidrive.common.tree.StoredObject;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Directory;
import apidrive.object.Uploader;
import apidrive.object.write.ObjectCommitter;

/** Gives a new object a pin of the directory, and records both with {@code transaction}. */
record DirectoryCommitter<T>(Directory directory, Caller caller, Optional<Uploader> uploader,
        BiFunction<StoredObject, UUID, T> transaction) implements ObjectCommitter<T> {
    @Override
    public UUID newPin() {
        return directory.newPin();
    }

    @Override
    public T commit(StoredObject object, UUID pin) {
        return transaction.apply(object, pin);
    }

    @Override
    public void release(UUID pin, long size) {
        directory.release(pin, caller, size);
    }
}
