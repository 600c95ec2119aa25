package apidrive.client.hifadhi;

import static apidrive.client.hifadhi.ShardHttp.encode;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URLDecoder;
import java.net.http.HttpConnectTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * Stores and shares files in a Hifadhi shard. A query string, {@code instance@filename}, names a file. Methods throw
 * {@link HifadhiException} if an instance refuses. Thread-safe.
 */
public final class HifadhiAdapter {
    private static final double GIB = 1L << 30;
    private static final int HIGH_PRIORITY = 1_000;
    private static final int FULL = 307;  // a full instance redirects uploads
    private static final String SIGNATURE = "?signature=";
    private static final String IPV4 = "?ipv4=";

    /** Which instance gets a file: each in turn, or the one with the most free space. */
    public enum Algorithm { ROUND_ROBIN, BALANCED }

    public enum Access { PUBLIC, PRIVATE }

    /** Whether all instances cache a new file, and whether they also load it into memory. */
    public enum Mode { NORMAL, HIGH_AVAILABILITY, HIGH_AVAILABILITY_IN_MEMORY }

    /** An instance; {@code location} is its host, optionally with scheme, port and path. */
    public record Instance(String name, String location, long totalBytes, long availableBytes, boolean isHealthy) {
    }

    private final ShardHttp http;
    private final Algorithm algorithm;
    private final Consumer<String> warnings;
    private final AtomicInteger uploads = new AtomicInteger();
    private String gossip;
    private List<Instance> known = List.of();

    /**
     * Connects to a shard.
     *
     * @param gossipInstance a host, with {@code https://} before it if it needs TLS
     * @param password       the shard's key, or the password for applications
     * @param warnings       receives a message when an instance is unhealthy or fails
     */
    public HifadhiAdapter(String gossipInstance, int port, String password, Algorithm algorithm,
            Consumer<String> warnings) throws IOException {
        this.http = new ShardHttp(password);
        this.algorithm = algorithm;
        this.warnings = warnings;
        this.gossip = gossipInstance + ":" + port;
        getInstances();
    }

    /** Returns the instances, sorted by name. If the gossip instance is unreachable, another one takes over. */
    public synchronized List<Instance> getInstances() throws IOException {
        try {
            known = list();
        } catch (HifadhiException | InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            gossip = failOver().orElseThrow(() -> e);
            known = list();
        }
        known.stream().filter(instance -> !instance.isHealthy())
                .forEach(instance -> warnings.accept("instance " + instance.name() + " is not healthy"));
        return known;
    }

    /** Stores a file on a healthy instance; returns its query string. */
    public String uploadFile(Path file, String filename, Access access, Mode mode) throws IOException {
        String queryString = upload(file, Map.of("filename", filename, "mode", access.name()));
        if (mode != Mode.NORMAL) {
            cacheEverywhere(queryString, mode == Mode.HIGH_AVAILABILITY_IN_MEMORY);
        }
        return queryString;
    }

    /** Returns the query string with a signature; for a public file, without one. */
    public String signFile(String queryString, Duration duration) throws IOException {
        return http.call("GET", owner(queryString),
                "presign/" + encode(queryString) + "?duration=" + duration.toSeconds());
    }

    /** Revokes a signature that {@link #signFile} returned. */
    public void deleteSignature(String signedQueryString) throws IOException {
        int at = signedQueryString.lastIndexOf(SIGNATURE);
        if (at >= 0) {
            http.call("DELETE", owner(signedQueryString), "presign" + signedQueryString.substring(at));
        }
    }

    /** Lets an address read a file; returns the identifier that {@link #deleteIpv4Access} takes. */
    public String ipv4Access(String queryString, String ipv4, Duration duration) throws IOException {
        String identifier = encode(queryString) + IPV4 + encode(ipv4);
        http.call("GET", owner(queryString), "ipv4access/" + identifier + "&duration=" + duration.toSeconds());
        return identifier;
    }

    public void deleteIpv4Access(String identifier) throws IOException {
        http.call("DELETE", owner(URLDecoder.decode(identifier, UTF_8)), "ipv4access/" + identifier);
    }

    /** Deletes a file and its cached copies. */
    public void deleteFile(String queryString) throws IOException {
        http.post(owner(queryString), "delete", "query_string=" + encode(queryString));
    }

    /** Caches a file on all instances, or deletes its cached copies; returns the instances that did so. */
    public List<String> setHighlyAvailable(String queryString, boolean isAvailable) throws IOException {
        return isAvailable ? cacheEverywhere(queryString, false)
                : postToAll("delete_cache", "query_string=" + encode(queryString));
    }

    /**
     * Caches a file on all instances and loads it into their memory, or deletes its cached copies; returns the
     * instances that did so. An instance frees the memory when other data is read more often.
     */
    public List<String> setHighAvailabilityInMemory(String queryString, boolean isInMemory) throws IOException {
        return isInMemory ? cacheEverywhere(queryString, true) : setHighlyAvailable(queryString, false);
    }

    /** Uploads to one instance. Tries the next only after a failure that cannot have stored the file. */
    private String upload(Path file, Map<String, String> fields) throws IOException {
        List<Instance> candidates = new ArrayList<>(getInstances().stream().filter(Instance::isHealthy).toList());
        if (algorithm == Algorithm.BALANCED) {
            candidates.sort(Comparator.comparingLong(Instance::availableBytes).reversed());
        } else {
            Collections.rotate(candidates, -uploads.getAndIncrement());
        }
        for (Instance instance : candidates) {
            try {
                return http.upload(instance.location(), file, fields);
            } catch (ConnectException | HttpConnectTimeoutException | HifadhiException e) {
                if (e instanceof HifadhiException refusal && refusal.status() != FULL) {
                    throw e;
                }
                warn(instance, e);
            }
        }
        throw new IOException("no instance can store the file");
    }

    private List<String> cacheEverywhere(String queryString, boolean isInMemory) throws IOException {
        return postToAll("cache",
                "priority=" + HIGH_PRIORITY + "&in_memory=" + isInMemory + "&query_string=" + encode(queryString));
    }

    private List<String> postToAll(String target, String fields) throws IOException {
        return getInstances().stream().filter(instance -> tryPost(instance, target, fields)).map(Instance::name)
                .toList();
    }

    /** All adapters try the instances in the same order, so they choose the same one. */
    private Optional<String> failOver() {
        warnings.accept("the gossip instance " + gossip + " does not answer");
        return known.stream().filter(instance -> !instance.location().equals(gossip))
                .filter(instance -> tryPost(instance, "fail-over", "")).map(Instance::location).findFirst();
    }

    private boolean tryPost(Instance instance, String target, String fields) {
        try {
            http.post(instance.location(), target, fields);
            return true;
        } catch (IOException e) {
            warn(instance, e);
            return false;
        }
    }

    private void warn(Instance instance, IOException failure) {
        warnings.accept("instance " + instance.name() + " failed: " + failure);
    }

    private String owner(String queryString) throws IOException {
        String name = queryString.split("@", 2)[0];
        return getInstances().stream().filter(instance -> instance.name().equals(name)).map(Instance::location)
                .findFirst().orElseThrow(() -> new HifadhiException(404, "Could not find instance " + name));
    }

    private List<Instance> list() throws IOException {
        Document list = Format.parseJson(http.call("GET", gossip, "registered_instances"));
        return list.members().entrySet().stream().map(entry -> instance(entry.getKey(), (Document) entry.getValue()))
                .sorted(Comparator.comparing(Instance::name)).toList();
    }

    /** The gossip instance lists itself without {@code healthy}, and without the scheme of its address. */
    private Instance instance(String name, Document entry) {
        Optional<Boolean> isHealthy = entry.get("healthy", Boolean.class);
        long total = bytes(entry, "total_memory");
        return new Instance(name, isHealthy.isEmpty() ? gossip : entry.text("ipv4").orElseThrow(), total,
                total - bytes(entry, "used_memory"), isHealthy.orElse(true));
    }

    private static long bytes(Document entry, String gibibytes) {
        return (long) (entry.get(gibibytes, Number.class).orElseThrow().doubleValue() * GIB);
    }
}
