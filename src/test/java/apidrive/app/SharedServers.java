package apidrive.app;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.testing.TestDatabase;
import com.google.common.base.Stopwatch;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Starts and stops the servers of {@link Shared} fields. JUnit registers this extension for all tests.
 *
 * <p>The servers are in static fields, because Maven starts JUnit anew for each class, which empties its root store.
 */
public final class SharedServers implements BeforeAllCallback, AfterAllCallback {
    /** In about this time, the jobs of an idle node use as much processor time as a new start. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(1);
    /** Frees the names that a class has used, deletes its shares, and forgets its wrong passwords. */
    private static final String CLEAN_UP = """
            UPDATE directory.account SET name = account, display_name = account, email = NULL
             WHERE name <> account::text;
            UPDATE directory.space SET name = account WHERE name <> account::text;
            DELETE FROM directory.right
             WHERE (space, entry, subject) IN (SELECT space, entry, subject FROM directory.share);
            DELETE FROM directory.bucket_name;
            DELETE FROM directory.sign_in_failure""";
    private static final List<Server<?>> SERVERS = List.of(
            new Server<>(TestNode.class, TestNode::start, TestNode::directory),
            new Server<>(TestNetwork.class, () -> TestNetwork.start(3, TestNetwork.closed(TestNode.NETWORK_KEY_FILE)),
                    TestNetwork::directory));

    @Override
    public void beforeAll(ExtensionContext context) throws IllegalAccessException {
        for (Server<?> server : SERVERS) {
            for (Field field : server.fieldsIn(context.getRequiredTestClass())) {
                field.setAccessible(true);
                field.set(null, server.acquire());
            }
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        for (Server<?> server : SERVERS) {
            if (server.fieldsIn(context.getRequiredTestClass()).isEmpty()) {
                server.stopIfIdle();
            } else {
                server.release();
            }
        }
    }

    /** A node or network that starts when a class needs it. */
    private static final class Server<T extends AutoCloseable> {
        private final Class<T> type;
        private final Supplier<T> start;
        private final Function<T, TestDatabase> directory;
        private final Stopwatch idle = Stopwatch.createUnstarted();
        private T running;
        private List<String> defaultPolicy;

        Server(Class<T> type, Supplier<T> start, Function<T, TestDatabase> directory) {
            this.type = type;
            this.start = start;
            this.directory = directory;
        }

        List<Field> fieldsIn(Class<?> test) {
            return AnnotationSupport.findAnnotatedFields(test, Shared.class, field -> field.getType() == type);
        }

        T acquire() {
            idle.reset();
            if (running == null) {
                running = start.get();
                defaultPolicy = policy();
            }
            return running;
        }

        /** Prepares the server for the next class, or stops it if this class has changed the drive's policy. */
        void release() throws Exception {
            if (running != null && policy().equals(defaultPolicy)) {
                new Database(directory.apply(running).superuser()).run(connection -> Sql.run(connection, CLEAN_UP));
                idle.start();
            } else {
                stop();
            }
        }

        void stopIfIdle() throws Exception {
            if (idle.elapsed().compareTo(MAX_IDLE) > 0) {
                stop();
            }
        }

        private void stop() throws Exception {
            if (running != null) {
                running.close();
                running = null;
            }
        }

        private List<String> policy() {
            return directory.apply(running).texts("SELECT policy::text FROM directory.policy");
        }
    }
}
