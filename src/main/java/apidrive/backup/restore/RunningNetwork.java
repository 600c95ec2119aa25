package apidrive.backup.restore;

import java.net.URI;
import java.time.Duration;
import java.util.List;

import apidrive.backup.Retries;
import apidrive.backup.keys.CommandPeers;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Stores chunks through a running node, which sends each to the nodes that should have it. */
final class RunningNetwork implements ChunkTarget {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int MAX_ANSWER_BYTES = 1_024;

    private final URI url;
    private final PeerClient client;

    private RunningNetwork(NodeConfig config) {
        this.url = config.url();
        this.client = CommandPeers.client(config);
    }

    /** Connects to the node with these settings. Throws a {@link CommandFailure} unless the network has the room. */
    static RunningNetwork connect(NodeConfig config, int nodes, long slots) {
        RunningNetwork network = new RunningNetwork(config);
        try {
            Document answer = network.call(List.of());
            long reachable = answer.number("Nodes").orElse(0);
            long room = answer.number("Slots").orElse(0);
            if (reachable >= nodes && room >= slots) {
                return network;
            }
            throw new CommandFailure(ExitCode.INCOMPLETE, "The network has " + reachable + " of " + nodes + " nodes, "
                    + "with room for " + room + " of " + slots + " slots. Start more nodes, and run this again.");
        } catch (ProblemException | PeerFailure e) {
            network.close();
            throw network.failure(e);
        } catch (CommandFailure e) {
            network.close();
            throw e;
        }
    }

    @Override
    public void store(List<RestoredChunk> chunks) throws InterruptedException {
        Retries retries = new Retries(TIMEOUT, PAUSE);
        while (true) {
            try {
                call(chunks);
                return;
            } catch (ProblemException | PeerFailure e) {
                retries.pauseOrThrow(failure(e));
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }

    private Document call(List<RestoredChunk> chunks) {
        Document body = new Document().with("Chunks", chunks.stream().map(RestoredChunk::document).toList());
        return Format.BSON.readDocument(
                client.call(url, RestoreRoute.PATH, Format.BSON.write(body), TIMEOUT, MAX_ANSWER_BYTES));
    }

    private CommandFailure failure(RuntimeException cause) {
        return new CommandFailure(ExitCode.INCOMPLETE, url + ": " + cause.getMessage()
                + ". Check that all nodes run and have room, and run the same command again.");
    }
}
