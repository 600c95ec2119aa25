/**
 * Background jobs, which run in short steps.
 *
 * <p>A {@link Job} defines one step and the wait before the next. {@link JobRunner} owns the threads, scheduling,
 * back-off after a failure, shutdown, logging and the status of each job. A scheduling library was rejected because a
 * timer is enough: durable state is in the tables that the jobs work on, and advisory locks coordinate several WARs on
 * one database.
 *
 * <p>Jobs find their work in tables. When nothing has changed for a minute, they look only every 90 seconds, and
 * any change wakes them all ({@link Activity}). A signal for each kind of work was rejected: every writer would have
 * to know which jobs it concerns.
 */
package apidrive.common.job;
