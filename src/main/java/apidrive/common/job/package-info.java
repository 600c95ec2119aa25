/**
 * Background jobs, which run in short steps.
 *
 * <p>A {@link Job} defines one step and the wait before the next. {@link JobRunner} owns the threads, scheduling,
 * back-off after a failure, shutdown, logging and the status of each job. A scheduling library was rejected because a
 * timer is enough: durable state is in the tables that the jobs work on, and advisory locks coordinate several WARs on
 * one database.
 */
package apidrive.common.job;
