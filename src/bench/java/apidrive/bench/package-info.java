/**
 * The benchmarks of {@code ops/bench/run}. They compare a node's speed and size with bare PostgreSQL and file servers.
 *
 * <p>{@link apidrive.bench.Bench} runs each {@link apidrive.bench.Section} of the report. The
 * {@link apidrive.bench.server.Testbed} starts one embedded PostgreSQL, and each {@link apidrive.bench.server.Server}
 * as a separate process, on first use. The {@link apidrive.bench.Catalogue} lists the operations to measure. Each such
 * {@link apidrive.bench.contender.Contender} runs once per round, and ratios are computed within a round, so other
 * load on the machine affects all contenders alike.
 *
 * <p>{@link apidrive.bench.Rates} come from closed loops, where a slow answer delays the next request and so hides
 * latency (coordinated omission). {@link apidrive.bench.Latencies} therefore come from an
 * {@link apidrive.bench.measure.OpenLoop}, which schedules requests at a fixed rate.
 * {@link apidrive.bench.client.HttpConnection} is a minimal client, because it shares the cores with the servers and
 * the database; the report shows the CPU time of each. A load generator such as wrk or k6 could not make every chunk
 * unique and check the answers.
 *
 * <p>A {@link apidrive.bench.server.NodeNetwork} is measured with client requests
 * ({@link apidrive.bench.network.NetworkStores}, {@link apidrive.bench.network.NetworkRetrievals}), with and without
 * the server list ({@link apidrive.bench.contender.DirectStore}), and with background work
 * ({@link apidrive.bench.network.NetworkHeal}, {@link apidrive.bench.network.NetworkSync}). All nodes run on one
 * machine, so every copy uses the same cores.
 */
package apidrive.bench;
