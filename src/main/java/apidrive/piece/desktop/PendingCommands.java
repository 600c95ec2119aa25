package apidrive.piece.desktop;

import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import apidrive.common.wire.DesktopFrame;
import apidrive.common.wire.DesktopProtocol;

/**
 * The unanswered commands of one connection, in the order in which they were sent. A member works on one command at a
 * time, so only the oldest command can be late. Thread-safe.
 */
final class PendingCommands {
    /** A command without its data. */
    static final class Pending {
        private final DesktopFrame.Type type;
        private final String id;
        private final CompletableFuture<DesktopFrame> reply;
        private boolean isWritten;

        private Pending(DesktopFrame command, CompletableFuture<DesktopFrame> reply) {
            this.type = command.type();
            this.id = command.id();
            this.reply = reply;
        }
    }

    private final Timeouts timeouts;
    private final Deque<Pending> commands = new ArrayDeque<>();
    private long lastProgress = System.nanoTime();
    private boolean isReadingPayload;
    private Exception failure;

    PendingCommands(Timeouts timeouts) {
        this.timeouts = timeouts;
    }

    /** Adds a command that is about to be written. {@code reply} fails at once after {@link #failAll}. */
    synchronized Pending add(DesktopFrame command, CompletableFuture<DesktopFrame> reply) {
        if (commands.isEmpty()) {
            lastProgress = System.nanoTime();
        }
        Pending pending = new Pending(command, reply);
        if (failure == null) {
            commands.add(pending);
        } else {
            reply.completeExceptionally(failure);
        }
        return pending;
    }

    synchronized void markWritten(Pending pending) {
        pending.isWritten = true;
        if (pending == commands.peek() && !isReadingPayload) {
            lastProgress = System.nanoTime();
        }
    }

    /** Records that the header of a reply has arrived. Throws if no command waits for one of its type and size. */
    synchronized void beginReply(DesktopFrame.Header header) throws ProtocolException {
        if (commands.stream().noneMatch(command -> command.type == header.type())) {
            throw new ProtocolException("it sent a reply without a command");
        }
        if (header.dataLength() > DesktopProtocol.maxReplyBytes(header.type())) {
            throw new ProtocolException("its reply to " + header.type() + " is too long");
        }
        isReadingPayload = true;
        lastProgress = System.nanoTime();
    }

    /** Passes the reply to the oldest command with its type and id. Throws if there is none. */
    synchronized void complete(DesktopFrame reply) throws ProtocolException {
        Pending answered = commands.stream().filter(one -> one.type == reply.type() && one.id.equals(reply.id()))
                .findFirst().orElseThrow(() -> new ProtocolException("its reply matches no command"));
        if (reply.status() == DesktopFrame.Status.NONE) {
            throw new ProtocolException("it sent a command instead of a reply");
        }
        commands.remove(answered);
        isReadingPayload = false;
        lastProgress = System.nanoTime();
        answered.reply.complete(reply);
    }

    /** Fails all present and future commands. Returns false if an earlier call has done that. */
    synchronized boolean failAll(Exception cause) {
        if (failure != null) {
            return false;
        }
        failure = cause;
        commands.forEach(pending -> pending.reply.completeExceptionally(cause));
        commands.clear();
        return true;
    }

    /** Says which timeout has passed; empty if none has. */
    synchronized Optional<String> timeout() {
        if (commands.isEmpty()) {
            return Optional.empty();
        }
        if (isReadingPayload) {
            return ifLate(timeouts.payload(), "finish its reply");
        }
        return commands.element().isWritten ? ifLate(timeouts.header(), "reply")
                : ifLate(timeouts.write(), "read a command");
    }

    /** Whether it is time for a PING. Returns true only once for each such time. */
    synchronized boolean claimPing() {
        boolean isDue = commands.isEmpty() && hasPassed(timeouts.ping());
        if (isDue) {
            lastProgress = System.nanoTime();
        }
        return isDue;
    }

    private Optional<String> ifLate(Duration limit, String action) {
        return hasPassed(limit) ? Optional.of("it did not " + action + " within " + limit.toSeconds() + " s")
                : Optional.empty();
    }

    private boolean hasPassed(Duration limit) {
        return System.nanoTime() - lastProgress >= limit.toNanos();
    }
}
