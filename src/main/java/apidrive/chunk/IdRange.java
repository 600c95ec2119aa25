package apidrive.chunk;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/** Ids from {@code first} to {@code last}, both inclusive, in PostgreSQL's order. */
public record IdRange(UUID first, UUID last) {
    /** Converts prefixes of equal length to ascending ranges, merging adjacent ones. */
    public static List<IdRange> of(Collection<IdPrefix> within) {
        List<IdRange> ranges = new ArrayList<>();
        IdPrefix begin = null;
        IdPrefix end = null;
        for (IdPrefix prefix : within.stream().distinct().sorted().toList()) {
            if (end != null && prefix.value() != end.value() + 1) {
                ranges.add(new IdRange(begin.first(), end.last()));
                begin = prefix;
            }
            begin = begin == null ? prefix : begin;
            end = prefix;
        }
        if (end != null) {
            ranges.add(new IdRange(begin.first(), end.last()));
        }
        return ranges;
    }

    public static Array firsts(Connection connection, List<IdRange> ranges) throws SQLException {
        return connection.createArrayOf("uuid", ranges.stream().map(IdRange::first).toArray());
    }

    public static Array lasts(Connection connection, List<IdRange> ranges) throws SQLException {
        return connection.createArrayOf("uuid", ranges.stream().map(IdRange::last).toArray());
    }

    /** Whether the range ends at or before {@code id}. */
    public boolean isBelow(ChunkId id) {
        return new ChunkId(last).compareTo(id) <= 0;
    }
}
