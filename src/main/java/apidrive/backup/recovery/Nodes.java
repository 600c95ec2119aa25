package apidrive.backup.recovery;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.cluster.membership.PeerTable;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.NetworkDumps;
import apidrive.postgres.database.DirectoryAddressRoute;
import apidrive.postgres.failover.PasswordRoute;
import apidrive.postgres.failover.SavedGroup;
import apidrive.postgres.failover.rules.Server;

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

    /** Returns a node for which the directory works, which may be this machine's. */
    Optional<URI> usingDirectory(NetworkDumps network) {
        return Stream.concat(network.answering().stream(), Stream.of(config.url())).distinct()
                .filter(url -> ask(url).flatMap(DirectoryAddressRoute.Answer::address).isPresent()).findFirst();
    }

    /** Returns the voters that run, of those in the roster that this machine has saved. */
    List<URI> runningVoters() {
        return new SavedGroup(config.data()).roster().stream().flatMap(roster -> roster.servers().stream())
                .map(Server::address).map(address -> address.node().equals(self()) ? config.url() : address.url())
                .distinct().filter(this::runs).toList();
    }

    /** Whether a node of a drive answers. A refusal counts: an interrupted take-over may have replaced the key. */
    boolean runs(URI url) {
        try {
            return DirectoryAddressRoute.ask(client, url, masterKey).drive().isPresent();
        } catch (ProblemException refusal) {
            return true;
        } catch (PeerFailure _) {
            return false;
        }
    }

    /** Returns what a node knows of the directory; empty if it does not answer. */
    private Optional<DirectoryAddressRoute.Answer> ask(URI url) {
        try {
            return Optional.of(DirectoryAddressRoute.ask(client, url, masterKey));
        } catch (ProblemException | PeerFailure _) {
            return Optional.empty();
        }
    }

    /** Asks one node after the other to record new passwords for the directory; returns false if none could. */
    boolean renewPasswords() {
        for (URI url : Stream.concat(Stream.of(config.url()), urls().stream()).toList()) {
            try {
                PasswordRoute.call(client, url, masterKey);
                return true;
            } catch (ProblemException | PeerFailure _) {
                continue;
            }
        }
        return false;
    }
}
