/**
 * The admin API: JSON resources under {@code /api/admin} that show and control a node. The page at {@code /admin/}
 * uses only this API, so a script with a token can do everything that the page can.
 *
 * <p>Each resource covers one subject, such as chunks, jobs or repair. Most are in {@link apidrive.api.admin.node},
 * {@link apidrive.api.admin.network} and {@link apidrive.api.admin.drive}; this package has the others, and what they
 * share. {@link apidrive.api.admin.auth} restricts the resources to administrators.
 *
 * <p>A database change adds its audit row in the same transaction. For other actions, {@link AuditedActions} adds one
 * row before and one after, so that an interrupted action is visible.
 *
 * <p>Each WAR keeps the last hour of metrics in memory ({@link MetricHistory}). A table would cause constant writes
 * for data that is rarely read; Prometheus covers longer periods.
 */
package apidrive.api.admin;
