/**
 * The health of a drive. Each part of a node adds its checks to {@link apidrive.common.health.HealthChecks}, which
 * combines them with those of the other servers. The admin page, the command line, the metrics and the alerts only
 * show that answer.
 *
 * <p>A check that has failed or is old is "unknown". Treating "found no problem" as "healthy" was rejected: a check
 * that cannot run finds no problem either.
 */
package apidrive.common.health;
