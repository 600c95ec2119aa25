package apidrive.postgres.database;

import static apidrive.common.problem.Problem.NOT_READY;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import apidrive.cluster.transport.RequestSigner;
import apidrive.common.gate.RequestClass;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node that has lost its disk from answering for its old drive with a new, empty one. The sign is a peer that
 * calls another node at this address. The node then answers 503, also after a restart, except to administrators.
 * It may lack the key to verify the call, so a stranger can forge one; therefore a drive with an account, a file
 * or a second full node ignores such calls, and so does a node that has chunks and is more than an hour old.
 */
public final class WipedDiskFilter extends HttpFilter {
    private static final String ADVICE = "this server is empty, but servers of an existing drive expect one of theirs "
            + "at this address. If its disk is not mounted, mount it and restart. If the disk is lost, run 'apidrive "
            + "join-token' on another server, and restart this one with --join TOKEN or APIDRIVE_JOIN=TOKEN; if it "
            + "had the directory, instead stop it, empty its data folder and database, copy the drive's key files "
            + "there, and run 'apidrive directory restore'. To start a new drive here, create an account on its "
            + "admin page";
    private static final Logger LOG = LoggerFactory.getLogger(WipedDiskFilter.class);
    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final String IS_CALLED = "SELECT FROM apidrive.node WHERE called_as IS NOT NULL";
    private static final String SET_CALLED = "UPDATE apidrive.node SET called_as = ?";
    private static final String HAS_SERVED_CHUNKS = """
            SELECT FROM apidrive.node
             WHERE created_at < now() - interval '1 hour' AND EXISTS (SELECT FROM apidrive.chunk)""";
    private static final String OTHER_NODE = "SELECT FROM directory.heartbeat WHERE node <> ? LIMIT 1";

    private final transient Database database;
    private final transient DirectoryConnection directory;
    private final transient BooleanSupplier isDirectoryHere;
    private final transient RequestSigner signer;
    private final transient RequestMetrics metrics;
    private final AtomicBoolean isNoticing = new AtomicBoolean();
    private volatile boolean isCalled;
    private volatile boolean isClaimed;

    public WipedDiskFilter(Database database, DirectoryConnection directory, BooleanSupplier isDirectoryHere,
            RequestSigner signer, RequestMetrics metrics) {
        this.database = database;
        this.directory = directory;
        this.isDirectoryHere = isDirectoryHere;
        this.signer = signer;
        this.metrics = metrics;
        this.isCalled = database.first(IS_CALLED, _ -> true).isPresent();
        this.isClaimed = !signer.isClosed();  // in an open network, every node has a drive of its own
    }

    /** Whether the node refuses clients. */
    public boolean isRefusing() {
        return isCalled && !isClaimed();
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (!isClaimed && !isCalled) {
            otherReceiver(request).ifPresent(this::noticeAlone);
        }
        if (isRefusing() && !isForOperators(request)) {
            metrics.answer(request, response, () -> ProblemAnswers.of(NOT_READY.because(ADVICE, RETRY), request));
        } else {
            chain.doFilter(request, response);
        }
    }

    private Optional<NodeId> otherReceiver(HttpServletRequest request) {
        return signer.otherReceiver(request::getHeader)
                .filter(_ -> RouteTable.of(request).has(Route.Flag.PEER));
    }

    /** Forged calls must not occupy the container's threads while they wait for a database. A peer calls again. */
    private void noticeAlone(NodeId receiver) {
        if (isNoticing.compareAndSet(false, true)) {
            try {
                notice(receiver);
            } finally {
                isNoticing.set(false);
            }
        }
    }

    private void notice(NodeId receiver) {
        if (database.first(HAS_SERVED_CHUNKS, _ -> true).isPresent()) {
            isClaimed = true;
        } else if (isDirectoryHere.getAsBoolean() && directory.isUp() && !isClaimed()) {
            isCalled = true;
            LOG.error("Clients are refused: {}. expected={}", ADVICE, receiver);
            database.update(SET_CALLED, receiver.uuid());
        }
    }

    /** A drive that has been claimed once stays so until the node stops. */
    private boolean isClaimed() {
        try {
            Database names = directory.database();
            if (!isClaimed && directory.isUp() && (EmptyDrive.hasData(names)
                    || names.first(OTHER_NODE, _ -> true, signer.id().uuid()).isPresent())) {
                database.update(SET_CALLED, (Object) null);
                isClaimed = true;
            }
        } catch (SqlFailure | ProblemException e) {
            LOG.debug("cannot tell whether the drive is empty", e);
        }
        return isClaimed;
    }

    private static boolean isForOperators(HttpServletRequest request) {
        Route route = RouteTable.of(request);
        return route.requestClass() == RequestClass.ADMIN && !route.has(Route.Flag.PEER)
                && !route.path().equals("/health/ready");
    }
}
