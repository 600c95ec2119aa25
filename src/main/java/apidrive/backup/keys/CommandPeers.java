package apidrive.backup.keys;

import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.InstantSource;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.config.NodeConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

/** Lets a command call nodes. It has the network key, but is no member: it signs with a node key of its own. */
public final class CommandPeers {
    private CommandPeers() {
    }

    public static PeerClient client(NodeConfig config) {
        NodeConfig.Network network = config.network();
        RequestSigner signer = new RequestSigner(network.name(), network.partitionBits(),
                NodeKeys.read(config).network(), NodeKey.generate(new SecureRandom()), InstantSource.system());
        return new PeerClient(signer, new PeerAddress(network.allowPrivatePeers(), InetAddress::getAllByName),
                new SimpleMeterRegistry());
    }
}
