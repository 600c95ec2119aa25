/**
 * Starts the servers and databases that a benchmark measures, each in a process of its own. {@link Testbed} is the
 * entry point.
 */
package apidrive.bench.server;
