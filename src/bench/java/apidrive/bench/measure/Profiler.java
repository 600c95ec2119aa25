package apidrive.bench.measure;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

import apidrive.bench.contender.Contender;
import apidrive.bench.server.Databases;
import apidrive.bench.server.Server;
import com.sun.tools.attach.VirtualMachine;

/**
 * Profiles a contender: async-profiler draws a flame graph of each JVM, and {@code pg_stat_statements} lists the
 * statements. Sampling uses {@code itimer}, because users can rarely access the kernel's performance counters.
 */
public final class Profiler {
    private static final String LIBRARY = "linux-"
            + (System.getProperty("os.arch").equals("aarch64") ? "arm64" : "x64")
            + "/libasyncProfiler.so";
    private static final String START = "start,event=itimer,interval=1ms";
    private static final String STATEMENTS = """
            SELECT calls, total_plan_time / calls, total_exec_time / calls, rows::float8 / calls,
                   (shared_blks_hit + shared_blks_read)::float8 / calls, (wal_bytes / calls / 1024)::float8,
                   left(regexp_replace(query, '\\s+', ' ', 'g'), 160)
              FROM pg_stat_statements
             WHERE calls > 0 AND query !~ 'pg_stat_statements|^CHECKPOINT'
             ORDER BY total_plan_time + total_exec_time DESC
             LIMIT 40""";

    private final Path folder;
    private final Path library;

    public Profiler(Path folder) throws Exception {
        this.folder = Files.createDirectories(folder).toAbsolutePath();
        this.library = this.folder.resolve("libasyncProfiler.so");
        try (InputStream in = Profiler.class.getClassLoader().getResourceAsStream(LIBRARY)) {
            if (in == null) {
                throw new IOException("async-profiler has no library for this machine: " + LIBRARY);
            }
            Files.write(library, in.readAllBytes());
        }
    }

    /**
     * Runs a turn and writes the flame graph {@code NAME.html}, the sampled stacks {@code NAME.collapsed} and the
     * statements {@code NAME.md}. If the contender starts a program, its graph is {@code NAME-program.html}.
     *
     * @param superusers connections to servers on which {@link Databases#countStatements} has been called
     */
    public void run(Contender contender, Duration time, List<Connection> superusers, long... postmasters)
            throws Exception {
        String name = contender.name().replaceAll("[^\\w.-]+", "-");
        List<Long> processes = contender.servers().stream().filter(Server::isJava).map(Server::pid).toList();
        for (Connection superuser : superusers) {
            try (Statement statement = superuser.createStatement()) {
                statement.execute("SELECT pg_stat_statements_reset()");
            }
        }
        contender.setJvmOptions(
                List.of("-agentpath:" + library + "=" + START + ",file=" + folder.resolve(name + "-program.html")));
        for (long process : processes) {
            sendCommand(process, START);
        }
        Turn turn = Turn.run(contender, time, postmasters);
        contender.setJvmOptions(List.of());
        for (int i = 0; i < processes.size(); i++) {
            Path stacks = folder.resolve(name + (i == 0 ? "" : "-" + i));
            sendCommand(processes.get(i), "dump,collapsed,file=" + stacks + ".collapsed");
            sendCommand(processes.get(i), "stop,file=" + stacks + ".html");
        }
        StringBuilder report = new StringBuilder(Markdown.format(
                "%s: %.0f/s while profiled; ms, rows, buffers and WAL are per call%n", contender.name(),
                turn.perSecond()));
        for (Connection superuser : superusers) {
            report.append('\n').append(statements(turn, superuser));
        }
        Files.writeString(folder.resolve(name + ".md"), report);
        System.err.printf("profiled: %s: %.0f/s%n", contender.name(), turn.perSecond());
    }

    private static Markdown statements(Turn turn, Connection superuser) throws SQLException {
        Markdown table = new Markdown("calls per chunk or file", "ms to plan", "ms to run", "rows", "buffers",
                "WAL KiB", "statement");
        try (Statement statement = superuser.createStatement(); ResultSet row = statement.executeQuery(STATEMENTS)) {
            while (row.next()) {
                table.row(Markdown.format("%.3f", row.getDouble(1) / turn.chunks()),
                        Markdown.format("%.3f", row.getDouble(2)),
                        Markdown.format("%.3f", row.getDouble(3)), Markdown.format("%.1f", row.getDouble(4)),
                        Markdown.format("%.1f", row.getDouble(5)), Markdown.format("%.1f", row.getDouble(6)),
                        "`" + row.getString(7).replace("|", "\\|") + "`");
            }
        }
        return table;
    }

    private void sendCommand(long process, String command) throws Exception {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(process));
        try {
            machine.loadAgentPath(library.toString(), command);
        } finally {
            machine.detach();
        }
    }
}
