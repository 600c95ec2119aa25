package apidrive.bench.contender;

import java.util.List;

import apidrive.bench.server.Server;

/** An operation whose speed is measured. Many clients run it concurrently, each with its own worker. */
public interface Contender {
    /** Returns the name shown in the table. */
    String name();

    /** How many clients run at once. */
    int clients();

    /** Returns the minimum fairness among the clients; 0 if there is no target. */
    default double fairness() {
        return 0;
    }

    /** Starts servers and stores test data; called once, before the first turn. */
    default void prepare() throws Exception {
    }

    /** Returns the servers whose CPU time is charged to this contender, except PostgreSQL. */
    default List<Server> servers() throws Exception {
        return List.of();
    }

    /** Creates the worker of client {@code number}, counted from 0. Creating and closing it are not timed. */
    Worker worker(int number) throws Exception;

    /** Whether a turn is one exchange, however long it takes. */
    default boolean isSingleExchange() {
        return false;
    }

    /** Sets the JVM options for programs that later turns start. */
    default void setJvmOptions(List<String> options) {
    }

    /** Removes the data of a turn, so that every turn starts with the same disk usage. */
    default void cleanUp() throws Exception {
    }

    /** One client's loop body. Used by one thread. */
    interface Worker extends AutoCloseable {
        /** Does one exchange, checks its outcome, and returns how many chunks or files it moved. */
        int exchange() throws Exception;

        /** Whether another exchange is possible; if not, the client ends its turn early. */
        default boolean hasWork() {
            return true;
        }

        @Override
        default void close() throws Exception {
        }
    }

    /** Deletes the data that a server stored. */
    interface Cleanup {
        void run() throws Exception;
    }
}
