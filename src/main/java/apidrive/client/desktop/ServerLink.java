package apidrive.client.desktop;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import apidrive.client.cli.Report;
import apidrive.common.net.DesktopAddresses;
import apidrive.common.net.DesktopUrl;
import apidrive.common.wire.DesktopFrame;
import apidrive.common.wire.DesktopFrame.Status;
import apidrive.common.wire.DesktopProtocol;

/** Stays connected to one address of the server, and answers its commands one after another. */
final class ServerLink implements Runnable {
    private static final int CONNECT_MILLIS = 10_000;
    private static final int READ_MILLIS = 90_000;  // the server sends a command at least every 30 s
    private static final Duration FIRST_DELAY = Duration.ofMillis(500);
    private static final Duration MAX_DELAY = Duration.ofSeconds(60);

    /** Gets the addresses that the node tells. */
    interface Listener {
        void learn(DesktopAddresses addresses) throws IOException;
    }

    private final DesktopUrl url;
    private final DesktopIdentity identity;
    private final PieceFolder pieces;
    private final PrintWriter out;
    private final Listener listener;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Socket tcp = new Socket();
    private String lastLine = "";

    ServerLink(DesktopUrl url, DesktopIdentity identity, PieceFolder pieces, PrintWriter out, Listener listener) {
        this.url = url;
        this.identity = identity;
        this.pieces = pieces;
        this.out = out;
        this.listener = listener;
    }

    /** Connects again after each failure, with exponential back-off, until {@link #stop}. */
    @Override
    public void run() {
        long delay = FIRST_DELAY.toMillis();
        try {
            do {
                long start = System.nanoTime();
                connectOnce();
                boolean wasStable = System.nanoTime() - start > MAX_DELAY.toNanos();
                delay = wasStable ? FIRST_DELAY.toMillis() : Math.min(2 * delay, MAX_DELAY.toMillis());
            } while (!stopped.await(ThreadLocalRandom.current().nextLong(delay / 2, delay), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Makes {@link #run} return after the current command. */
    void stop() throws IOException {
        stopped.countDown();
        tcp.close();
    }

    private void connectOnce() {
        String failure = "cannot connect to " + url;
        try (Socket socket = new Socket()) {
            tcp = socket;
            if (isStopped()) {
                return;
            }
            Socket stream = open(socket);
            failure = url + " does not accept this member, which may have been removed";
            InputStream commands = stream.getInputStream();
            OutputStream replies = stream.getOutputStream();
            replies.write(DesktopProtocol.hello(identity.guid()));
            DesktopFrame command = DesktopFrame.read(commands);
            print("connected to " + url);
            failure = "lost the connection to " + url;
            while (true) {
                answer(command).write(replies);
                command = DesktopFrame.read(commands);
            }
        } catch (IOException e) {
            if (!isStopped()) {
                print(failure + ": " + (e instanceof UnknownHostException ? "unknown host" : Report.describe(e))
                        + "; trying again");
            }
        }
    }

    private Socket open(Socket socket) throws IOException {
        socket.connect(new InetSocketAddress(url.host(), url.port()), CONNECT_MILLIS);
        socket.setSoTimeout(READ_MILLIS);
        socket.setTcpNoDelay(true);
        return url.isTls() ? ClientTls.handshake(socket, url, identity.fingerprint()) : socket;
    }

    private DesktopFrame answer(DesktopFrame command) {
        try {
            return switch (command.type()) {
                case GET -> answerGet(command);
                case PUT -> {
                    pieces.put(command.id(), command.data());
                    yield command.reply(Status.SUCCESS);
                }
                case DELETE -> {
                    pieces.delete(command.id());
                    yield command.reply(Status.SUCCESS);
                }
                case PING -> command.reply(Status.SUCCESS);
                case STAT -> command.reply(pieces.stat().bytes());
                case LIST -> command.reply(DesktopProtocol.page(pieces.idsAfter(command.id())));
                case ADDRESSES -> answerAddresses(command);
            };
        } catch (IOException e) {
            print(command.type() + " failed: " + Report.describe(e));
            return command.reply(Status.ERROR);
        }
    }

    private DesktopFrame answerGet(DesktopFrame command) throws IOException {
        Optional<byte[]> data = pieces.get(command.id());
        return data.isPresent() ? command.reply(data.get())
                : command.reply(identity.isExtended() ? Status.MISSING : Status.ERROR);
    }

    /** Only a node with the pinned key may say where to connect. */
    private DesktopFrame answerAddresses(DesktopFrame command) throws IOException {
        if (!identity.isExtended()) {
            return command.reply(Status.ERROR);
        }
        listener.learn(DesktopAddresses.parse(command.data()));
        return command.reply(Status.SUCCESS);
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Prints a status line unless it repeats the last one. */
    private void print(String line) {
        if (!line.equals(lastLine)) {
            lastLine = line;
            out.println(line);
        }
    }
}
