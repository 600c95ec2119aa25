package apidrive.app.jetty;

import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;

import apidrive.common.batch.FairQueue;
import apidrive.common.net.ClientNetwork;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * A connector whose new connections wait in a {@link FairQueue} until Jetty sets them up. Jetty alone accepts much
 * faster than it parses. The backlog of one address would then delay all requests in the queue of the thread pool, and
 * use up the open files before {@link ConnectionMemory} counts them.
 *
 * <p>Rejected: a rate limit for each address, because no rate suits both a small machine and a busy proxy.
 */
final class FairConnector extends ServerConnector {
    /** Connections that are being set up. Few, so that they arrive no faster than the thread pool works. */
    private static final int PLACES = 4;
    private static final int MAX_WAITING = 4096;  // as Linux's net.core.somaxconn
    private static final int OPEN_FILES_SHARE = 8;  // half of those that ConnectionMemory leaves

    private final FairQueue queue;

    /** If {@code queue} overflows, the address that has the most loses its newest connection. */
    FairConnector(Server server, FairQueue queue, ConnectionFactory... layers) {
        super(server, layers);
        this.queue = queue;
    }

    /** Returns a queue for all connectors of a server. */
    static FairQueue newQueue() {
        return new FairQueue(PLACES, (int) Math.min(MAX_WAITING, ConnectionMemory.maxOpenFiles() / OPEN_FILES_SHARE));
    }

    @Override
    protected SelectorManager newSelectorManager(Executor executor, Scheduler scheduler, int selectors) {
        return new ServerConnectorManager(executor, scheduler, selectors) {
            @Override
            public void accept(SelectableChannel channel) {
                FairQueue.Ticket ticket =
                        queue.enter(ClientNetwork.site(((SocketChannel) channel).socket().getInetAddress()));
                ticket.admitted().thenAccept(isAdmitted -> {
                    if (isAdmitted) {
                        accept(channel, ticket);
                    } else {
                        IO.close(channel);
                    }
                });
            }

            @Override
            public void connectionOpened(Connection connection, Object ticket) {
                try {
                    super.connectionOpened(connection, ticket);
                } finally {
                    ((FairQueue.Ticket) ticket).release();
                }
            }

            @Override
            protected void onAcceptFailed(SelectableChannel channel, Throwable cause, Object ticket) {
                ((FairQueue.Ticket) ticket).release();
                super.onAcceptFailed(channel, cause, ticket);
            }
        };
    }
}
