package apidrive.app.launch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.common.config.Setting;

/**
 * The configuration of a demo. Its nodes are numbered from 1.
 *
 * @param war  the WAR that each node runs
 * @param data the absolute path of the folder for all data and logs
 */
record DemoPlan(Path war, Path data, int nodes, int port, int zones, String slots, Duration healDelay) {
    /** Database connections of a node: enough for a user or two. */
    static final int POOL = 8;
    private static final int DIRECTORY_POOL = 4;
    private static final int VOTERS = 3;
    private static final String CACHE = "16MiB";  // small, because all nodes share one machine
    private static final String NETWORK = "demo";

    /** Whether there are enough nodes for the drive to go on without any one of them. */
    boolean survivesLoss() {
        return nodes >= VOTERS;
    }

    Path folder(int node) {
        return data.resolve("node-" + node);
    }

    /** The file with the first password of the demo's people. */
    Path passwordFile() {
        return data.resolve("password");
    }

    String zone(int node) {
        return "zone-" + ((node - 1) % zones + 1);
    }

    int port(int node) {
        return port + node - 1;
    }

    /**
     * Gives each node its own loopback address. Browsers share cookies between the ports of an address, so signing in
     * to one node would otherwise sign out of the others.
     */
    String host(int node) {
        return "127.0.0." + node;
    }

    URI url(int node) {
        return URI.create("http://" + host(node) + ":" + port(node));
    }

    /** Returns the node's settings, except for its database. A node can join through any other running node. */
    Map<Setting, String> settings(int node) {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.put(Setting.HOST, host(node));
        settings.put(Setting.PORT, Integer.toString(port(node)));
        settings.put(Setting.URL, url(node).toString());
        settings.put(Setting.ZONE, zone(node));
        settings.put(Setting.NETWORK, NETWORK);
        settings.put(Setting.JOIN, IntStream.rangeClosed(1, nodes)
                .mapToObj(other -> url(other).toString()).collect(Collectors.joining(",")));
        settings.put(Setting.NETWORK_KEY_FILE, data.resolve("network.key").toString());
        settings.put(Setting.MASTER_KEY_FILE, data.resolve("master.key").toString());
        settings.put(Setting.DIRECTORY_EMBEDDED, "true");
        settings.put(Setting.DIRECTORY_POOL, Integer.toString(DIRECTORY_POOL));
        settings.put(Setting.ALLOW_PRIVATE_PEERS, "true");
        settings.put(Setting.HEAL_DELAY, healDelay.toString());
        settings.put(Setting.SLOTS, slots);
        settings.put(Setting.POOL, Integer.toString(POOL));
        settings.put(Setting.CACHE_BYTES, CACHE);
        return settings;
    }

    /** Throws {@link IllegalStateException} with a message for the user if a port is in use. */
    void requireFreePorts() {
        for (int node = 1; node <= nodes; node++) {
            try (ServerSocket socket = new ServerSocket(port(node), 1, InetAddress.getByName(host(node)))) {
                socket.setReuseAddress(true);
            } catch (IOException e) {
                throw new IllegalStateException("port " + port(node) + " of " + host(node) + " is not available ("
                        + e.getMessage() + "): choose another with --port", e);
            }
        }
    }
}
