package apidrive.app.recovery;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.app.database.DirectoryAddressRoute;
import apidrive.app.failover.PasswordRoute;
import apidrive.cluster.membership.PeerTable;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.directory.dump.NetworkDumps;
import apidrive.directory.secret.MasterKey;

/** The nodes of the drive, as a command on one of their machines knows and calls them. */
record Nodes(NodeConfig config, PeerTable table, PeerClient client, MasterKey masterKey) {
    private static final int MAX_PEERS = 10_000;

    /** Returns the id of this machine's node. */
    NodeId self() {
        return table.own().key().id();
    }

    /** Returns the seeds and the saved peers; none in an open network, where each node has a directory of its own. */
    List<URI> urls() {
        return config.network().isOpen() ? List.of() : Stream.concat(config.network().join().stream(),
                table.randomUrls(config.network().name(), MAX_PEERS).stream()).distinct().toList();
    }

    /** Returns a node for which the directory works. */
    Optional<URI> usingDirectory(NetworkDumps network) {
        return network.answering().stream()
                .filter(url -> ask(url).flatMap(DirectoryAddressRoute.Answer::address).isPresent()).findFirst();
    }

    /** Returns what a node knows of the directory; empty if it does not answer. */
    Optional<DirectoryAddressRoute.Answer> ask(URI url) {
        try {
            return Optional.of(DirectoryAddressRoute.ask(client, url, masterKey));
        } catch (ProblemException | PeerFailure e) {
            return Optional.empty();
        }
    }

    /** Asks one node after the other to record new passwords for the directory; returns false if none could. */
    boolean renewPasswords() {
        for (URI url : Stream.concat(Stream.of(config.url()), urls().stream()).toList()) {
            try {
                PasswordRoute.call(client, url, masterKey);
                return true;
            } catch (ProblemException | PeerFailure e) {
                continue;
            }
        }
        return false;
    }
}
