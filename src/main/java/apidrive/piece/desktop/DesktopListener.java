package apidrive.piece.desktop;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import apidrive.common.job.Threads;
import apidrive.common.tls.TlsRecordSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections on the ports for members, authenticates them, and passes them to {@link Desktops}. */
public final class DesktopListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DesktopListener.class);
    private static final int BACKLOG = 256;
    private static final long CHECK_MILLIS = 200;  // the precision of the timeouts
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final long STOP_SECONDS = 10;

    private static final class Port extends ServerSocket {
        Port() throws IOException {
        }

        @Override
        public TlsRecordSocket accept() throws IOException {
            TlsRecordSocket socket = new TlsRecordSocket();
            implAccept(socket);
            return socket;
        }
    }

    private final Desktops members;
    private final Timeouts timeouts;
    private final HandshakeLimit handshakes = new HandshakeLimit();
    private final List<ServerSocket> ports = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(Threads.named("apidrive-member"));
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, Threads.named("apidrive-member"));

    public DesktopListener(Desktops members) {
        this(members, Timeouts.DEFAULT);
    }

    DesktopListener(Desktops members, Timeouts timeouts) {
        this.members = members;
        this.timeouts = timeouts;
        timer.setRemoveOnCancelPolicy(true);
        timer.scheduleWithFixedDelay(() -> members.check(threads), CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Opens a port, with or without TLS. */
    public void listen(InetSocketAddress address, Optional<DesktopTls> tls) throws IOException {
        Port port = new Port();
        ports.add(port);
        port.bind(address, BACKLOG);
        threads.execute(() -> acceptAll(port, tls));
        LOG.info("listening for members host={} port={} tls={}", address.getHostString(), address.getPort(),
                tls.isPresent());
    }

    /** Closes all ports and connections, and waits for their threads. */
    @Override
    public void close() {
        for (ServerSocket port : ports) {
            try {
                port.close();
            } catch (IOException e) {
                LOG.warn("a port for members cannot be closed cause={}", e.toString());
            }
        }
        timer.shutdownNow();
        threads.shutdownNow();
        handshakes.abortAll();
        members.disconnectAll();
        try {
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void acceptAll(Port port, Optional<DesktopTls> tls) {
        while (!port.isClosed()) {
            try {
                start(port.accept(), tls);
            } catch (IOException e) {
                if (!port.isClosed()) {
                    LOG.warn("a connection of a member cannot be accepted cause={}", e.toString());
                    Threads.sleep(PAUSE);
                }
            }
        }
    }

    private void start(TlsRecordSocket tcp, Optional<DesktopTls> tls) {
        FutureTask<Void> task = new FutureTask<>(() -> serve(tcp, tls), null);
        handshakes.add(tcp, task);
        try {
            threads.execute(task);
        } catch (RejectedExecutionException _) {
            DesktopConnection.abort(tcp);  // the listener is closing
        }
    }

    private void serve(TlsRecordSocket tcp, Optional<DesktopTls> tls) {
        try {
            authenticate(tcp, tls).ifPresent(handshake -> members.serve(new DesktopConnection(handshake, timeouts)));
        } catch (IOException | RuntimeException e) {
            LOG.debug("the handshake of a member failed cause={}", e.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            handshakes.noteFailure(tcp.getInetAddress());  // a known member too can connect again and again
            DesktopConnection.abort(tcp);
        }
    }

    private Optional<Handshake> authenticate(TlsRecordSocket tcp, Optional<DesktopTls> tls)
            throws IOException, InterruptedException {
        try {
            if (tls.isPresent() && !handshakes.awaitTls(tcp.getInetAddress(), timeouts.hello())) {
                return Optional.empty();
            }
            Future<?> timeout = timer.schedule(() -> DesktopConnection.abort(tcp), timeouts.hello().toMillis(),
                    TimeUnit.MILLISECONDS);
            Handshake handshake;
            try {
                handshake = Handshake.read(tcp, tls);
            } finally {
                timeout.cancel(false);
            }
            if (members.mayConnect(handshake.store(), handshake.isExtended())) {
                return Optional.of(handshake);
            }
            handshakes.noteFailure(tcp.getInetAddress());
            LOG.debug("a member with an unknown GUID is refused");
            Threads.sleep(PAUSE);  // Cloudstrype's client connects again at once
            return Optional.empty();
        } finally {
            handshakes.release(tcp);
        }
    }
}
