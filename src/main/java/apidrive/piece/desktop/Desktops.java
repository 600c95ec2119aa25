package apidrive.piece.desktop;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.common.net.DesktopAddresses;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.DesktopFrame;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreUsage;

/** The members that are connected to this process, each with its newest connection. Thread-safe. */
public final class Desktops {
    private static final int MAX_CONNECTED = 1_000;  // each has a thread

    private final Function<UUID, Optional<StoreAddress>> stores;
    private final BiConsumer<UUID, StoreUsage> markHealthy;
    private final Supplier<Optional<DesktopAddresses>> addresses;
    private final Map<UUID, DesktopConnection> connections = new ConcurrentHashMap<>();
    private final Lock lookupLock = new ReentrantLock();  // a flood of GUIDs gets only one database connection
    private boolean isStopped;

    /**
     * @param stores      looks up a registered store by its id
     * @param markHealthy gets the id and usage of a member that has just connected; its exceptions are ignored
     * @param addresses   returns at once where members should connect; empty while that is not known
     */
    public Desktops(Function<UUID, Optional<StoreAddress>> stores, BiConsumer<UUID, StoreUsage> markHealthy,
            Supplier<Optional<DesktopAddresses>> addresses) {
        this.addresses = addresses;
        this.stores = stores;
        this.markHealthy = markHealthy;
    }

    /**
     * Sends a command and returns the reply; empty if the member is not connected. For a client of the original
     * protocol, MISSING answers a GET that fails, and every LIST. Throws STORE_UNAVAILABLE if no reply arrives.
     */
    Optional<DesktopFrame> call(UUID store, DesktopFrame command) {
        return connection(store).map(member -> member.isExtended() ? member.call(command)
                : callOriginal(member, command));
    }

    Optional<DesktopConnection> connection(UUID store) {
        return Optional.ofNullable(connections.get(store));
    }

    /** Whether the member is registered, and may use this protocol. */
    boolean mayConnect(UUID store, boolean isExtended) throws InterruptedException {
        lookupLock.lockInterruptibly();
        try {
            return stores.apply(store).filter(address -> DesktopClient.mayConnect(address, isExtended)).isPresent();
        } finally {
            lookupLock.unlock();
        }
    }

    /** Uses this connection instead of the member's previous one. Returns when it is closed. */
    void serve(DesktopConnection connection) {
        try {
            connection.run(() -> add(connection),
                    stat -> markHealthy.accept(connection.store(), DesktopStore.usage(stat)));
        } finally {
            connections.remove(connection.store(), connection);
        }
    }

    /**
     * Closes the connections whose members are late. On {@code executor}, pings the idle ones, and sends the addresses
     * to those that do not have the current ones. Never blocks.
     */
    void check(Executor executor) {
        Optional<DesktopAddresses> current = addresses.get();
        for (DesktopConnection connection : connections.values()) {
            connection.closeIfLate();
            current.filter(connection::claimAddresses)
                    .ifPresent(_ -> executor.execute(connection::sendAddresses));
            if (connection.claimPing()) {
                executor.execute(() -> pingUnlessRemoved(connection));
            }
        }
    }

    /** Closes all connections, and refuses new ones. */
    synchronized void disconnectAll() {
        isStopped = true;
        connections.values().forEach(connection -> connection.close("the node stops"));
    }

    private static DesktopFrame callOriginal(DesktopConnection member, DesktopFrame command) {
        if (command.type() == DesktopFrame.Type.LIST) {
            return command.reply(DesktopFrame.Status.MISSING);
        }
        DesktopFrame reply = member.call(command);
        boolean isMissing = command.type() == DesktopFrame.Type.GET && reply.status() == DesktopFrame.Status.ERROR;
        return isMissing ? command.reply(DesktopFrame.Status.MISSING) : reply;
    }

    private synchronized void add(DesktopConnection connection) {
        if (isStopped) {
            connection.close("the node stops");
        } else if (connections.size() >= MAX_CONNECTED && !connections.containsKey(connection.store())) {
            connection.close(MAX_CONNECTED + " other members are connected");
        } else {
            Optional.ofNullable(connections.put(connection.store(), connection))
                    .ifPresent(previous -> previous.close("it connected again"));
        }
    }

    /** Removed members are disconnected at their next ping. */
    private void pingUnlessRemoved(DesktopConnection connection) {
        if (isRemoved(connection)) {
            connection.close("it was removed");
        } else {
            connection.ping();
        }
    }

    /** Returns false if the database is busy or down, so that members still get their pings. */
    private boolean isRemoved(DesktopConnection connection) {
        if (!lookupLock.tryLock()) {
            return false;
        }
        try {
            return stores.apply(connection.store()).isEmpty();
        } catch (SqlFailure | ProblemException _) {
            return false;
        } finally {
            lookupLock.unlock();
        }
    }
}
