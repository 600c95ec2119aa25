package apidrive.bench.measure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import apidrive.bench.server.Server;

/**
 * Processor time in microseconds.
 *
 * @param client    the load generator and its finished child processes
 * @param server    the measured servers and their workers, without PostgreSQL
 * @param compilers the share of {@code server} that the JIT compilers used
 * @param database  PostgreSQL with all its backends
 */
public record Cpu(long client, long server, long compilers, long database) {
    private static final long TICK_MICROS = 10_000;  // USER_HZ is 100 on every Linux
    private static final Pattern COMPILER = Pattern.compile("C[12] Compiler");
    private static final int PARENT = 1;  // fields of /proc/PID/stat after the process name: state, ppid, ...
    private static final int USER = 11;
    private static final int SYSTEM = 12;
    private static final int CHILDREN_SYSTEM = 14;

    public Cpu minus(Cpu before) {
        return new Cpu(client - before.client, server - before.server, Math.max(0, compilers - before.compilers),
                database - before.database);
    }

    /** Reads the CPU times of the processes involved. Linux only. */
    public static final class Meter {
        private final List<Server> servers;
        private final long[] postmasters;

        public Meter(List<Server> servers, long... postmasters) {
            this.servers = servers;
            this.postmasters = postmasters;
        }

        public Cpu read() {
            return new Cpu(micros(stat(Path.of("/proc/self")), CHILDREN_SYSTEM),
                    servers.stream().mapToLong(server -> withChildren(server.pid())).sum(),
                    servers.stream().filter(Server::isJava).mapToLong(server -> compilers(server.pid())).sum(),
                    LongStream.of(postmasters).map(Meter::withChildren).sum());
        }

        /** Returns the time of the running compiler threads; the JVM stops idle ones. */
        private static long compilers(long java) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(java), "task"))) {
                return threads.filter(Meter::isCompiler).mapToLong(thread -> micros(stat(thread), SYSTEM)).sum();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static boolean isCompiler(Path thread) {
            try {
                return COMPILER.matcher(Files.readString(thread.resolve("comm"))).lookingAt();
            } catch (IOException _) {
                return false;  // the thread has exited
            }
        }

        /**
         * Returns the time of a process and its children; 0 for pid 0. The time of a finished child goes to its
         * parent, so the sum never shrinks.
         */
        private static long withChildren(long parent) {
            if (parent == 0) {
                return 0;
            }
            try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
                return micros(stat(Path.of("/proc", Long.toString(parent))), CHILDREN_SYSTEM)
                        + processes.filter(path -> path.getFileName().toString().matches("\\d+"))
                        .map(Meter::stat)
                        .filter(stat -> stat.length > SYSTEM && Long.parseLong(stat[PARENT]) == parent)
                        .mapToLong(stat -> micros(stat, SYSTEM)).sum();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** The times from {@link #USER} on up to field {@code last}. */
        private static long micros(String[] stat, int last) {
            long ticks = 0;
            for (int i = USER; i <= last && i < stat.length; i++) {
                ticks += Long.parseLong(stat[i]);
            }
            return ticks * TICK_MICROS;
        }

        /** Empty for a process that has ended. */
        private static String[] stat(Path process) {
            try {
                String line = Files.readString(process.resolve("stat"));
                return line.substring(line.lastIndexOf(')') + 2).split(" ");
            } catch (IOException _) {
                return new String[0];
            }
        }
    }
}
