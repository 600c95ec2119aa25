package apidrive.common.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.net.Hosts;

/**
 * The validated settings of a node. {@link Setting} documents their ranges and defaults.
 *
 * @param data      the absolute path of the node's folder
 * @param url       the URL of this node, without a trailing slash
 * @param publicUrl the URL of the drive in links for people, also without one
 * @param zone      the node's failure domain, such as a rack or a site
 * @param settings  the raw values, and the source of each
 */
public record NodeConfig(Path data, Serve serve, URI url, URI publicUrl, String zone, Postgres postgres,
        Directory directory, Chunks chunks, long maxObjectBytes, Protocols protocols, HifadhiConfig hifadhi,
        Access access, Clients clients, DesktopConfig members, Network network, CloudConfig clouds,
        boolean allowsUnconfinedConverters, List<String> backupFolders, Timings timings, Settings settings) {
    /** The HTTP server of the {@code serve} command. Port 0 selects a free port. Members get {@code tls} too. */
    public record Serve(String host, int port, Optional<TlsFiles> tls, Optional<Path> accessLog) {
        public String scheme() {
            return tls.isPresent() ? "https" : "http";
        }
    }

    /**
     * The node's database.
     *
     * @param jdbc          an external database; empty for JNDI or the embedded PostgreSQL
     * @param pool          the number of connections
     * @param directoryPort on which an embedded directory listens for other nodes; empty to let the node choose
     */
    public record Postgres(Optional<Jdbc> jdbc, int pool, Optional<Integer> directoryPort) {
    }

    /**
     * The local chunk store.
     *
     * @param slots      its capacity in slots of 64 KiB
     * @param lifetime   how long a chunk is kept after it was stored or last retrieved
     * @param cacheBytes heap for frequently read chunks
     */
    public record Chunks(long slots, Duration lifetime, long cacheBytes) {
    }

    /**
     * How clients are identified and limited.
     *
     * @param anonymousShare percent of the capacity for clients that have not signed in; empty for no limits
     * @param rateChunks     chunks that an address may store per {@link Timings#ratePeriod}; 0 for no limit
     * @param trustedProxies proxies whose X-Forwarded-For is trusted
     */
    public record Clients(Optional<Integer> anonymousShare, long rateChunks, List<AddressRange> trustedProxies) {
    }

    /** An external database and its roles. {@code owner} equals {@code runner} if only one role is set. */
    public record Jdbc(String url, Role runner, Role owner) {
    }

    /**
     * The location of the directory: the database {@code jdbc}, or this node's own database if that is empty.
     *
     * @param isEmbedded       whether it is in an embedded PostgreSQL even if the node's own database is external
     * @param pool             the number of connections, unless the directory is in the node's own database
     * @param restoreWindow    how long the bytes of deleted files are kept
     * @param storeRepairDelay how long a desktop member or cloud may fail before its pieces are rebuilt
     */
    public record Directory(Optional<Jdbc> jdbc, boolean isEmbedded, int pool, Duration restoreWindow,
            Duration storeRepairDelay) {
    }

    /**
     * The first two values override the policy of the drive if they are present. The file {@code masterKeyFile} does
     * not exist on a storage node.
     */
    public record Access(Optional<PublicAccess> publicAccess, Optional<Boolean> isRegistrationOpen,
            Path masterKeyFile, Optional<Smtp> smtp, Set<String> corsOrigins) {
    }

    /** A mail server. The URL has a host, a port, and perhaps a user. {@link #toString()} hides the password. */
    public record Smtp(URI url, String password, String from) {
        /** What {@link #parseUrl} accepts, as the end of a sentence. */
        public static final String URL_RULE =
                "must be like smtps://USER@HOST:465, without a password; write @ in USER as %40";

        /** Is empty for a text that breaks the {@link #URL_RULE}. Do not repeat that text: it may hold a password. */
        public static Optional<URI> parseUrl(String text) {
            try {
                return Optional.of(new URI(text)).filter(url -> Hosts.isCanonical(url) && url.getPort() <= 0xFFFF
                        && text.matches("smtps?://([^:@]+@)?[^@/]+:\\d{1,5}"));
            } catch (URISyntaxException _) {
                return Optional.empty();
            }
        }

        /** The host and the port. */
        public String server() {
            return url.getHost() + ":" + url.getPort();
        }

        @Override
        public String toString() {
            return url.toString();
        }
    }

    /** A PostgreSQL role. The password never shows in {@link #toString()}. */
    public record Role(String name, String password) {
        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * The protocols for clients of other systems.
     *
     * @param open      the protocols of every port that is not in {@code ports}, as far as the policy allows
     * @param ports     dedicated ports, which serve only the given protocols
     * @param sosStrict whether an SOS id of 40 hexadecimal digits must be the SHA-1 of the bytes
     * @param s3Domain  the host name of S3 with virtual hosts, in lower case
     */
    public record Protocols(Set<ProtocolName> open, Map<Integer, Set<ProtocolName>> ports, boolean sosStrict,
            Optional<String> s3Domain, Optional<S3Key> s3Key, Dtfc dtfc) {
        /** Returns the domains that serve only one protocol, each with its subdomains. */
        public Map<String, ProtocolName> domains() {
            return s3Domain.map(domain -> Map.of(domain, ProtocolName.S3)).orElse(Map.of());
        }
    }

    /**
     * The dtfc protocol.
     *
     * @param https        whether a GET without TLS is redirected to https
     * @param permanentDeletes whether deleted bytes are refused when a client stores them again
     * @param transfers    concurrent requests per address; 0 for no limit
     * @param copies       rules for the number of copies; the first match applies
     * @param peerFile     lists original dtfc servers to ask for files that no node has
     * @param couchdb      the CouchDB whose sessions identify users
     */
    public record Dtfc(boolean https, boolean permanentDeletes, int transfers, List<CopyRule> copies,
            Optional<Path> peerFile, Optional<URI> couchdb) {
    }

    /** The number of copies for files whose name or media type matches {@code glob}; {@code *} is a wildcard. */
    public record CopyRule(String glob, int copies) {
    }

    /**
     * The network of this node.
     *
     * @param keyFile       the file with the shared key of a closed network; empty in an open network
     * @param join          URLs of seed nodes
     * @param joinFile      a file with more seed URLs
     * @param healDelay     how long a node may be dead before its copies are replaced
     * @param copies        copies per chunk, unless the client's write concern sets another number
     * @param ack           copies that must be durable before a write is answered
     * @param partitionBits base-2 logarithm of the number of partitions
     * @param repairRate    bytes per second for heal and scrub
     */
    public record Network(String name, Optional<Path> keyFile, List<URI> join, Optional<Path> joinFile,
            boolean remoteJoinTokens, boolean allowPrivatePeers, String group, boolean preferred,
            Duration healDelay, int copies, int ack, int partitionBits, long repairRate) {
        /** Whether any node may join, without a key. */
        public boolean isOpen() {
            return keyFile.isEmpty();
        }
    }
}
