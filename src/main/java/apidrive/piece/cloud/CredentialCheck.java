package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.STORE_CHECK_FAILED;
import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.common.problem.ProblemException;
import apidrive.piece.ByteStore;
import apidrive.piece.large.LargeStore;
import com.google.common.io.Closeables;

/** Tries a store before it gets any data. Methods throw STORE_CHECK_FAILED with the step that failed, and why. */
record CredentialCheck(ByteStore store) {
    private static final int TEST_BYTES = 1_024;

    /** Writes, reads and deletes a test piece. */
    void checkNew() {
        UUID key = UUID.randomUUID();
        byte[] data = testBytes();
        step("the store cannot be opened", store::usage);
        step("a test piece cannot be written", () -> store.put(key, data));
        try {
            step("a test piece cannot be read", () ->
                    require(Arrays.equals(data, store.get(key).orElse(null)), "the store does not return its bytes"));
        } finally {
            step("a test piece cannot be deleted", () -> store.delete(key));
        }
        step("a test piece cannot be deleted", () -> require(store.get(key).isEmpty(), "the store still returns it"));
    }

    /**
     * Checks new credentials for a store that should have {@code pieces}. At least one of them must be there:
     * otherwise the credentials probably belong to another account, in which all pieces would seem lost.
     */
    void checkAgain(List<UUID> pieces) {
        step("the existing pieces cannot be read", () -> require(
                pieces.isEmpty() || pieces.stream().anyMatch(key -> store.get(key).isPresent()),
                "they are not there; do the credentials belong to another account?"));
        try {
            checkNew();
        } catch (ProblemException e) {
            // A full store needs credentials too, so that its pieces can be read and deleted.
            if (!(e.getCause() instanceof ProblemException cause && cause.problem() == STORE_FULL)) {
                throw e;
            }
        }
    }

    /**
     * Tries all calls that the object store of the drive gets. It must have all {@code pieces}: otherwise it is
     * another bucket, or an unfinished copy.
     */
    static void checkObjectStore(S3LargeStore store, List<UUID> pieces) {
        new CredentialCheck(store).checkNew();
        UUID key = UUID.randomUUID();
        byte[] data = testBytes();
        try {
            step("a test piece cannot be written in parts", () -> {
                String upload = store.beginUpload(key);
                LargeStore.Body part = new LargeStore.Body(data.length, () -> new ByteArrayInputStream(data));
                store.completeUpload(key, upload, List.of(store.putPart(key, upload, 1, part)));
            });
            step("a range cannot be read", () -> require(has(store, key), "the store does not return it"));
        } finally {
            step("a test piece cannot be deleted", () -> store.delete(key));
        }
        step("the existing files cannot be read", () -> require(pieces.stream().allMatch(piece -> has(store, piece)),
                "some are not in this bucket; copy all objects there first"));
    }

    private static boolean has(LargeStore store, UUID key) {
        Optional<InputStream> firstByte = store.read(key, 0, 1);
        firstByte.ifPresent(Closeables::closeQuietly);
        return firstByte.isPresent();
    }

    private static byte[] testBytes() {
        byte[] data = new byte[TEST_BYTES];
        ThreadLocalRandom.current().nextBytes(data);
        return data;
    }

    private static void step(String failure, Runnable action) {
        try {
            action.run();
        } catch (ProblemException e) {
            throw STORE_CHECK_FAILED.because(failure + ": " + e.detail(), e);
        }
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw STORE_UNAVAILABLE.because(otherwise);
        }
    }
}
