package apidrive.drive.upload;

import java.util.Set;
import java.util.function.BooleanSupplier;

import apidrive.common.batch.Client;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;

/**
 * Ends a long upload whose caller has lost the right to write, as by a reset. Its commit would fail anyway, but a slow
 * client could keep its slots, and its part of the quota, for days.
 */
record UploadCheck(Destination<?> destination, BooleanSupplier isDirectoryUp) implements Runnable {
    /** HTTP statuses. Other obstacles, such as a lock or a busy directory, may be gone when the upload ends. */
    private static final Set<Integer> ACCESS_DENIED = Set.of(401, 403, 404);

    /** Does not wait behind the client's other requests, which could stall the upload, or prevent the check. */
    @Override
    public void run() {
        try {
            if (isDirectoryUp.getAsBoolean()) {
                Client.callOutsideShares(destination.room()::getAsLong);
            }
        } catch (ProblemException | SqlFailure e) {
            if (e instanceof ProblemException refusal && ACCESS_DENIED.contains(refusal.problem().status())) {
                throw refusal;
            }
        }
    }
}
