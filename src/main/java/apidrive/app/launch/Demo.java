package apidrive.app.launch;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import apidrive.common.job.Threads;
import apidrive.postgres.embedded.EmbeddedDatabase;

/**
 * The nodes of a demo and their PostgreSQL. They all stop when this process exits or is killed, PostgreSQL last. The
 * nodes are full nodes of one drive. They share one server for their chunks, but each has its own for the directory,
 * which ends with the node as it would with a machine.
 */
final class Demo implements AutoCloseable {
    private static final int OWN_CONNECTIONS = 10;
    private static final int EXTRA_CONNECTIONS = 3;  // per node, for schema migrations and heartbeats
    private static final Duration START_TIMEOUT = Duration.ofMinutes(15);  // twenty nodes on a busy machine
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 200;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Executor RESTART = CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS);

    /** A node whose process exited while the demo was running. */
    private record Exit(DemoNode node, int exitCode) {
    }

    private final DemoPlan plan;
    private final HttpClient http = HttpClient.newHttpClient();
    private final EmbeddedDatabase database;
    private final PostgresGuard guard;
    private final List<DemoNode> nodes = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Exit> exits = new LinkedBlockingQueue<>();
    private final Thread atExit = new Thread(this::stop, "apidrive-demo-exit");
    private boolean isStopped;

    private Demo(DemoPlan plan, EmbeddedDatabase database, PostgresGuard guard) {
        this.plan = plan;
        this.database = database;
        this.guard = guard;
    }

    /**
     * Starts all nodes and waits until they are ready. Throws {@link IllegalStateException} with a message for the
     * user if one does not start, or {@link apidrive.common.config.ConfigException} for invalid settings. After a
     * failure, nothing is left running. Prints the progress to {@code out}.
     */
    static Demo start(DemoPlan plan, PrintWriter out) throws InterruptedException {
        DemoMessages.printProgress(out, "starting PostgreSQL");
        EmbeddedDatabase database = EmbeddedDatabase.start(plan.data(),
                plan.nodes() * (DemoPlan.POOL + EXTRA_CONNECTIONS) + OWN_CONNECTIONS);
        Demo demo = new Demo(plan, database, PostgresGuard.start(database.pid(), plan.data()));
        Runtime.getRuntime().addShutdownHook(demo.atExit);
        try {
            DemoMessages.printProgress(out, "starting the nodes");
            demo.launchAll();
            demo.awaitReady(out);
            return demo;
        } catch (RuntimeException | InterruptedException e) {
            demo.close();
            throw e;
        }
    }

    List<DemoNode> nodes() {
        return nodes;
    }

    /** Reports every node that exits, and restarts it if {@code restart} is set. Never returns. */
    void watch(boolean restart, PrintWriter out) throws InterruptedException {
        while (true) {
            Exit exit = exits.take();
            Path folder = plan.folder(exit.node().number());
            PostgresGuard.crashDirectory(folder);
            DemoMessages.printExit(out, exit.node(), exit.exitCode(), restart);
            if (restart) {
                RESTART.execute(() -> DemoMessages.printRestart(out, launch(exit.node())));
            } else {
                Threads.start("apidrive-demo-node", () -> PostgresGuard.watchStartsByHand(folder));
            }
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException _) {
            return;  // the process is ending: its hook stops everything
        }
        stop();
    }

    private void launchAll() {
        try {
            for (int number = 1; number <= plan.nodes(); number++) {
                nodes.add(DemoNode.prepare(number, plan, database));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the folder of a node cannot be written: " + e.getMessage(), e);
        }
        nodes.forEach(this::launch);
    }

    private synchronized DemoNode launch(DemoNode node) {
        if (!isStopped) {
            try {
                node.launch().onExit().thenAccept(process -> recordExit(node, process.exitValue()));
            } catch (IOException e) {
                throw new UncheckedIOException("node " + node.number() + " cannot be started: " + e.getMessage(), e);
            }
        }
        return node;
    }

    /** Waits until all nodes are ready; fails as soon as one exits. */
    private void awaitReady(PrintWriter out) throws InterruptedException {
        long begin = System.nanoTime();
        long printedAt = begin;
        for (DemoNode node : nodes) {
            while (!node.isReady(http)) {
                Exit exit = exits.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (exit != null) {
                    throw exit.node().failure("did not start (exit code " + exit.exitCode() + ")");
                }
                long now = System.nanoTime();
                if (now - begin > START_TIMEOUT.toNanos()) {
                    throw node.failure("is not ready after " + START_TIMEOUT.toMinutes() + " minutes");
                }
                if (now - printedAt > PROGRESS_INTERVAL.toNanos()) {
                    printedAt = now;
                    DemoMessages.printProgress(out,
                            "waiting for node " + node.number() + "; its log is " + node.log());
                }
            }
            DemoMessages.printProgress(out, "node " + node.number() + " of " + nodes.size() + " is ready");
        }
    }

    private synchronized void recordExit(DemoNode node, int exitCode) {
        if (!isStopped) {
            exits.add(new Exit(node, exitCode));
        }
    }

    private void stop() {
        synchronized (this) {
            isStopped = true;
        }
        long until = System.nanoTime() + STOP_TIMEOUT.toNanos();
        nodes.forEach(DemoNode::stop);
        nodes.forEach(node -> node.awaitExit(until));
        database.close();
        guard.close();
    }
}
