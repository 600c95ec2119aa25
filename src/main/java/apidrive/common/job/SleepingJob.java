package apidrive.common.job;

/** A job that looks for its work in a database, and so sleeps while the node is {@link Activity idle}. */
public interface SleepingJob extends Job {
    @Override
    default boolean maySleep() {
        return true;
    }
}
