/**
 * Makes the WAR executable: {@code java -jar apidrive.war} is the command line, and {@code serve} starts a server.
 *
 * <p>{@link Main} is at the root of the WAR and uses only the JDK. It unpacks the libraries that a command needs, and
 * runs {@link Program} with them. {@link ServeCommand} turns options into settings, and {@link apidrive.app.jetty}
 * deploys the WAR as a container would, so a node always starts the same way. A second artefact with everything in one
 * jar was rejected.
 *
 * <p>{@link Demo} runs several servers, whose chunks share one embedded PostgreSQL. Each has its own copy of the
 * directory, and is a process, so that the user can kill it; threads would start faster but could not show a crash.
 * Everything stops with the demo: the servers notice the end of their input ({@code --end-with-input}), and a small
 * shell stops PostgreSQL ({@code PostgresGuard}).
 */
package apidrive.app.launch;
