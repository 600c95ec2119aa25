package apidrive.api.admin;

import java.util.function.Supplier;

import apidrive.directory.base.identity.Audit;

/** Audits actions that do not run in a single transaction: adds one row before the action and one after it. */
public final class AuditedActions {
    private static final String BEGUN = "begun";

    private final Audit audit;

    public AuditedActions(Audit audit) {
        this.audit = audit;
    }

    /** Runs {@code work} and returns its result. Records and rethrows its exception. */
    public <T> T call(Audit.Actor actor, String action, String subject, Supplier<T> work) {
        audit.add(actor, action, subject, BEGUN);
        try {
            T result = work.get();
            audit.add(actor, action, subject, Audit.DONE);
            return result;
        } catch (RuntimeException failure) {
            audit.add(actor, action, subject, "failed: " + failure.getMessage());
            throw failure;
        }
    }

    /** Runs {@code work}, which has no result. Records and rethrows its exception. */
    public void run(Audit.Actor actor, String action, String subject, Runnable work) {
        call(actor, action, subject, () -> {
            work.run();
            return null;
        });
    }
}
