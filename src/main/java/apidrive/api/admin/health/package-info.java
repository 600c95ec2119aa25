/** The checks of servers and of the drive that belong to no single job, and the route that shows all checks. */
package apidrive.api.admin.health;
