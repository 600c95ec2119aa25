package apidrive.common.job;

/**
 * The progress of a job.
 *
 * @param done  units done, 0 to {@code total}
 * @param total total units at the last count, including those done
 * @param units what is counted, in the plural
 */
public record Progress(long done, long total, String units) {
}
