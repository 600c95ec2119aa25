package apidrive.legacy.hifadhi;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.config.HifadhiConfig;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.protocols.legacy.HifadhiInstances;
import apidrive.legacy.hifadhi.ShardClient.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers the instances of this directory with the gossip instance, and saves the list it returns. Thread-safe. */
final class Registration {
    private static final Logger LOG = LoggerFactory.getLogger(Registration.class);
    private static final int HTTP_PORT = 80;

    /** The result of the last registration: the URL of the gossip instance, or the reason for the failure. */
    record Status(boolean isRegistered, String detail) {
    }

    private final HifadhiConfig config;
    private final ShardClient client;
    private final HifadhiInstances instances;
    private final LocalFiles files;
    private final InstanceStatistics statistics;
    private volatile Optional<String> gossip;
    private volatile Optional<Status> status = Optional.empty();
    private volatile Optional<Document> knownInstances = Optional.empty();
    private volatile long attempts;

    Registration(HifadhiConfig config, ShardClient client, HifadhiInstances instances, LocalFiles files,
            InstanceStatistics statistics) {
        this.config = config;
        this.client = client;
        this.instances = instances;
        this.files = files;
        this.statistics = statistics;
        this.gossip = config.gossip();
    }

    /** The address of the gossip instance; empty if this node registers nowhere. */
    Optional<String> gossip() {
        return gossip;
    }

    Optional<Status> status() {
        return status;
    }

    boolean hasFailed() {
        return status.filter(last -> !last.isRegistered()).isPresent();
    }

    /** The last list that the gossip instance sent. */
    Optional<Document> knownInstances() {
        return knownInstances;
    }

    /** Uses another gossip instance, or none, until the node restarts. */
    synchronized void switchTo(Optional<String> address) {
        gossip = address;
        status = Optional.empty();
        knownInstances = Optional.empty();
        renew();
    }

    /** Registers again. Threads that wait for the same attempt share its result. */
    void renew() {
        long seen = attempts;
        synchronized (this) {
            if (attempts == seen && gossip.isPresent()) {
                attempts++;
                Status next = register(gossip.get());
                if (!status.equals(Optional.of(next))) {
                    LOG.info("Hifadhi registration succeeded={} detail={}", next.isRegistered(), next.detail());
                }
                status = Optional.of(next);
            }
        }
    }

    /** Registers one instance at an address; empty if the address cannot be reached. */
    Optional<ShardClient.Reply> announce(String instance, String address) {
        try {
            return client.send(address,
                    Message.json("register", Map.of("X-Forwarded-For", ownAddress(address)), statistics.of(instance)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Status register(String address) {
        List<String> urls =
                address.contains("://") ? List.of(address) : List.of("http://" + address, "https://" + address);
        String failure = "Failed To Connect";
        for (String url : urls) {
            Optional<ShardClient.Reply> reply = announce(config.ownName(), url);
            if (reply.isPresent() && reply.get().status() == 200 && save(reply.get().text(), url)) {
                files.instances().stream().filter(name -> !name.equals(config.ownName()))
                        .forEach(name -> announce(name, url));
                return new Status(true, url);
            }
            failure = reply.map(refused -> "Not Registered, Status " + refused.status()).orElse(failure);
        }
        return new Status(false, failure);
    }

    /** Saves the list of instances; returns false if the text is not a JSON object. */
    private boolean save(String text, String gossipUrl) {
        Document list;
        try {
            list = Format.parseJson(text);
        } catch (ProblemException _) {
            return false;
        }
        List<String> local = files.instances();
        list.members().forEach((name, value) -> {
            if (value instanceof Document listed && HifadhiConfig.isInstanceName(name) && !local.contains(name)) {
                // The gossip instance lists itself without a scheme, even if it needs https.
                listed.text("ipv4").filter(HifadhiConfig::isAddress)
                        .map(address -> gossipUrl.equals("https://" + address) ? gossipUrl : address)
                        .ifPresent(address -> InstanceStatistics.parse(listed)
                                .ifPresent(parsed -> instances.save(name, address, parsed)));
            }
        });
        knownInstances = Optional.of(list);
        return true;
    }

    /** Without this address, the gossip instance would record the source of the connection, and assume port 80. */
    private String ownAddress(String gossipAddress) throws IOException {
        if (config.url().isPresent()) {
            return config.url().get().toString().replaceFirst("^http://", "");
        }
        String host = URI.create(ShardClient.url(gossipAddress)).toURL().getHost();
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(host, HTTP_PORT));  // sends nothing, but selects a network interface
            String ip = socket.getLocalAddress().getHostAddress();
            return (ip.contains(":") ? "[" + ip + "]" : ip) + (config.port() == HTTP_PORT ? "" : ":" + config.port());
        }
    }
}
