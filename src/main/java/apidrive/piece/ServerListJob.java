package apidrive.piece;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import apidrive.common.job.Job;
import apidrive.common.wire.NodeId;
import apidrive.directory.features.store.Store;
import apidrive.piece.server.ServerInfo;

/** Gives each server of the network a row as a store, and keeps its URL, zone and state current. */
public final class ServerListJob implements Job {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final PieceTables tables;
    private final Supplier<List<ServerInfo>> servers;
    private final Predicate<NodeId> isReachable;

    public ServerListJob(PieceTables tables, Supplier<List<ServerInfo>> servers, Predicate<NodeId> isReachable) {
        this.tables = tables;
        this.servers = servers;
        this.isReachable = isReachable;
    }

    @Override
    public String name() {
        return "server-stores";
    }

    @Override
    public String description() {
        return "Makes the servers of the network available as stores for pieces";
    }

    @Override
    public Duration step(Instant now) {
        Map<UUID, Store> rows =
                tables.stores().all().stream().collect(Collectors.toMap(Store::id, Function.identity()));
        for (ServerInfo server : servers.get()) {
            Store row = rows.get(server.id());
            if (row == null ? isReachable.test(new NodeId(server.id())) : !isCurrent(row, server)) {
                tables.stores().saveServer(server.id(), server.url().toString(), server.zone(), server.isLeaving());
            }
            if (row != null && server.isLeaving()) {
                // a drain must not wait for the whole restore window
                tables.deletions().expedite(server.id(), now, tables.releases().minRetention());
            }
        }
        return INTERVAL;
    }

    private static boolean isCurrent(Store row, ServerInfo server) {
        return row.name().equals(server.url().toString()) && row.zone().equals(server.zone())
                && row.isDraining() == server.isLeaving();
    }
}
