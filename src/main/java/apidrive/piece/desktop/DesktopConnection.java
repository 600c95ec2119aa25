package apidrive.piece.desktop;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import apidrive.common.net.DesktopAddresses;
import apidrive.common.wire.DesktopFrame;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection of an authenticated member. Callers write their commands; one thread reads. Thread-safe. */
final class DesktopConnection {
    private static final Logger LOG = LoggerFactory.getLogger(DesktopConnection.class);
    private static final int MAX_UNANSWERED = 4;  // hides the round trip, and keeps a health check's wait short
    private static final long MAX_WAIT_SECONDS = 120;  // for a turn, and again for a reply that others overtake

    private final UUID store;
    private final Handshake handshake;
    private final PendingCommands pending;
    private final Semaphore window = new Semaphore(MAX_UNANSWERED, true);
    private final Object writeLock = new Object();
    private final AtomicReference<DesktopAddresses> addresses = new AtomicReference<>();

    DesktopConnection(Handshake handshake, Timeouts timeouts) {
        this.store = handshake.store();
        this.handshake = handshake;
        this.pending = new PendingCommands(handshake.isExtended() ? timeouts.extended() : timeouts);
    }

    UUID store() {
        return store;
    }

    boolean isExtended() {
        return handshake.isExtended();
    }

    /**
     * Runs {@code register}, sends STAT before any other command, and reads replies until the connection closes.
     * {@code onStat} gets the reply to that STAT; its exceptions are ignored.
     */
    void run(Runnable register, Consumer<DesktopFrame> onStat) {
        CompletableFuture<DesktopFrame> stat = new CompletableFuture<>();
        LOG.info("member connected store={} extended={}", store, isExtended());
        synchronized (writeLock) {
            register.run();
            send(DesktopFrame.command(DesktopFrame.Type.STAT, ""), stat);
        }
        try {
            InputStream in = handshake.in();
            while (!stat.isDone()) {
                readReply(in);
            }
            stat.thenAccept(onStat);  // only now, so that it does not run under the lock of the pending commands
            while (true) {
                readReply(in);
            }
        } catch (IOException e) {
            close(e.getMessage());
        }
    }

    /** Sends a command and returns its reply, whatever the status. Throws STORE_UNAVAILABLE if none arrives. */
    DesktopFrame call(DesktopFrame command) {
        try {
            if (!window.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw STORE_UNAVAILABLE.because("the desktop member is busy with other commands");
            }
            CompletableFuture<DesktopFrame> reply = new CompletableFuture<>();
            reply.whenComplete((frame, failure) -> window.release());
            send(command, reply);
            return reply.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw STORE_UNAVAILABLE.because("the desktop member was disconnected: " + e.getCause().getMessage(), e);
        } catch (TimeoutException e) {
            close("it skipped a command");
            throw STORE_UNAVAILABLE.because("the desktop member skipped a command", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw STORE_UNAVAILABLE.because("the wait for the desktop member was interrupted", e);
        }
    }

    void closeIfLate() {
        pending.timeout().ifPresent(this::close);
    }

    /** Whether the caller should call {@link #ping} now. */
    boolean claimPing() {
        return pending.claimPing();
    }

    void ping() {
        send(DesktopFrame.command(DesktopFrame.Type.PING, ""), new CompletableFuture<>());
    }

    /** Whether the member lacks these addresses and understands them; the caller then calls {@link #sendAddresses}. */
    boolean claimAddresses(DesktopAddresses current) {
        return isExtended() && !current.equals(addresses.getAndSet(current));
    }

    /** Sends the addresses that were claimed last, so the member ends with the newest. */
    void sendAddresses() {
        synchronized (writeLock) {
            send(DesktopFrame.command(DesktopFrame.Type.ADDRESSES, "", addresses.get().bytes()),
                    new CompletableFuture<>());
        }
    }

    /** Fails all commands and closes the socket. Never blocks. */
    void close(String reason) {
        if (pending.failAll(new IOException(reason))) {
            LOG.info("member disconnected store={} cause={}", store, reason);
        }
        abort(handshake.tcp());
    }

    /** Resets a connection. After an orderly close in the middle of a frame, Cloudstrype's client loops for ever. */
    static void abort(Socket tcp) {
        try (tcp) {
            tcp.setSoLinger(true, 0);
        } catch (IOException _) {
            // the socket is closed already
        }
    }

    private void readReply(InputStream in) throws IOException {
        DesktopFrame.Header header = DesktopFrame.Header.read(in);
        pending.beginReply(header);
        pending.complete(header.readRest(in));
    }

    private void send(DesktopFrame command, CompletableFuture<DesktopFrame> reply) {
        synchronized (writeLock) {
            PendingCommands.Pending added = pending.add(command, reply);
            try {
                command.write(handshake.out());
                pending.markWritten(added);
            } catch (IOException e) {
                close(e.getMessage());
            }
        }
    }
}
