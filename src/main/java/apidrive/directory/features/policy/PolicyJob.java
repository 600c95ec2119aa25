package apidrive.directory.features.policy;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.job.SleepingJob;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.base.connection.DirectoryConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps policy and brand current. A node without the directory, such as a storage node, asks a full node.
 *
 * @param peers returns the URLs of the nodes that may know the policy; none in an open network
 */
public record PolicyJob(Policies policies, DirectoryPolicy stored, DirectoryConnection directory, PeerClient client,
        Supplier<List<URI>> peers) implements SleepingJob {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration UNTIL_KNOWN = Duration.ofMillis(250);

    @Override
    public String name() {
        return "policy";
    }

    @Override
    public String description() {
        return "Learns the rules, name and logo of the drive, after an administrator has changed them on any server";
    }

    /** Never throws for an outage, because the back-off after a failure would delay the next change. */
    @Override
    public Duration step(Instant now) {
        try {
            if (directory.isUp()) {
                stored.refresh();
                stored.refreshBrand();
            } else {
                askPeer();
            }
        } catch (ProblemException | PeerFailure | SqlFailure e) {
            LOG.debug("the last known policy stays in force cause={}", e.getMessage());
            return INTERVAL;
        }
        return policies.isKnown() ? INTERVAL : UNTIL_KNOWN;
    }

    private void askPeer() {
        List<URI> urls = peers.get();
        if (!urls.isEmpty()) {
            PolicyRoute.learn(policies, client, urls.get(ThreadLocalRandom.current().nextInt(urls.size())));
        }
    }
}
