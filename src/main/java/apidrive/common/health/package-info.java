/**
 * The health of a drive, as one node knows it. Each part adds its checks to {@link apidrive.common.health.HealthChecks};
 * the admin page, the command line, the metrics and the alerts only show the answer.
 */
package apidrive.common.health;
