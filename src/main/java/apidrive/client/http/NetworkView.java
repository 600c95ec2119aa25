package apidrive.client.http;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

import apidrive.common.placement.Placement;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;

/** A network of servers as one of them sees it. Immutable. */
public final class NetworkView {
    /** The states in which a server accepts chunks. */
    private static final Set<String> WRITABLE = Set.of("active", "suspect");
    private static final Set<String> GONE = Set.of("dead", "left");

    private final String name;
    private final int copies;
    private final Placement placement;
    private final Map<NodeId, ServerUrl> urls;

    private NetworkView(String name, int copies, Placement placement, Map<NodeId, ServerUrl> urls) {
        this.name = name;
        this.copies = copies;
        this.placement = placement;
        this.urls = urls;
    }

    /** Reads the answers of {@code /network} and {@code /servers}; empty unless several servers accept chunks. */
    static Optional<NetworkView> of(Document info, List<Document> servers) {
        Optional<String> name = info.text("Network");
        OptionalLong bits = info.number("PartitionBits");
        OptionalLong copies = info.number("Copies");
        boolean hasValidBits = bits.isPresent() && bits.getAsLong() >= 0 && bits.getAsLong() <= Placement.MAX_BITS;
        if (name.isEmpty() || !hasValidBits || copies.isEmpty()) {
            return Optional.empty();
        }
        Map<NodeId, ServerUrl> urls = new LinkedHashMap<>();
        Map<NodeId, Placement.Server> writable = new HashMap<>();
        for (Document server : servers) {
            Optional<NodeId> id = server.text("Id").flatMap(NodeId::parse);
            Optional<ServerUrl> url = server.text("Url").flatMap(ServerUrl::tryParse);
            String state = server.text("State").orElse("").toLowerCase(Locale.ROOT);
            if (id.isPresent() && url.isPresent() && !GONE.contains(state)) {
                urls.put(id.get(), url.get());
                if (WRITABLE.contains(state)) {
                    writable.put(id.get(),
                            new Placement.Server(id.get(), server.text("Zone").orElse(""), weight(server)));
                }
            }
        }
        Placement placement = Placement.of((int) bits.getAsLong(), writable.values());
        return placement.size() < 2 ? Optional.empty()
                : Optional.of(new NetworkView(name.get(), (int) copies.getAsLong(), placement, urls));
    }

    public String name() {
        return name;
    }

    /** The default number of copies of a chunk. */
    public int copies() {
        return copies;
    }

    /** The number of servers that accept chunks. */
    public int size() {
        return placement.size();
    }

    /** All live servers, whether or not they accept chunks. */
    public Collection<ServerUrl> servers() {
        return urls.values();
    }

    /** Returns the replicas of the chunk in order of preference, followed by the fallback servers. */
    public List<ServerUrl> ranking(ChunkId id) {
        return placement.ranking(placement.partition(id)).stream().map(urls::get).filter(Objects::nonNull).toList();
    }

    public boolean lists(ServerUrl server) {
        return urls.containsValue(server);
    }

    /** Whether both views show the same network: they have the same name and a server in common. */
    boolean isSameAs(NetworkView other) {
        return name.equals(other.name) && urls.keySet().stream().anyMatch(other.urls::containsKey);
    }

    private static double weight(Document server) {
        return server.get("Weight", Number.class).map(Number::doubleValue).orElse(1.0);
    }
}
