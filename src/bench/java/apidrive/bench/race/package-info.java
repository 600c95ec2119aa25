/**
 * The race of {@code ops/bench/run race}: API Drive against MinIO, Garage and SeaweedFS, through S3.
 *
 * <p>The {@link apidrive.bench.race.Field} starts each {@link apidrive.bench.race.Entrant}, and all of them run until
 * the end. Each {@link apidrive.bench.race.Workload} gives every entrant one short turn per round, right after each
 * other, and ratios are computed within a round. So other load on the machine affects all entrants alike.
 *
 * <p>One client drives all servers: {@link apidrive.bench.client.BucketClient}. It signs its own requests and compares
 * each byte that it reads. An SDK or MinIO's warp would take much of the CPU time from the servers, and the slower
 * the client, the more alike all servers look. The servers differ in what they flush, so the report shows that too.
 */
package apidrive.bench.race;
