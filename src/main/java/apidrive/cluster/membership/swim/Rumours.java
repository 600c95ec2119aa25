package apidrive.cluster.membership.swim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import apidrive.common.wire.NodeId;

/**
 * The queue of rumours to spread, holding only the newest one about each member. Rumours with the fewest transmissions
 * are sent first; ties go to the newest.
 */
final class Rumours {
    /** Beyond this size, the rumour sent most often is dropped. */
    private static final int MAX_RUMOURS = 4_096;

    private final Map<NodeId, Entry> byNode = new HashMap<>();
    private final TreeSet<Entry> bySends = new TreeSet<>(Comparator.comparingInt((Entry entry) -> entry.sends)
            .thenComparingLong(entry -> -entry.serial));
    private long serial;

    /** Queues a rumour, replacing any earlier one about the same node. */
    void add(Rumour rumour) {
        forget(rumour.about());
        Entry entry = new Entry(rumour, 0, serial++);
        byNode.put(rumour.about(), entry);
        bySends.add(entry);
        if (byNode.size() > MAX_RUMOURS) {
            byNode.remove(bySends.pollLast().rumour.about());
        }
    }

    int size() {
        return byNode.size();
    }

    /** Selects up to {@code maxBytes} of rumours for a message. A rumour is dropped after {@code limit} sends. */
    List<Rumour> select(int maxBytes, int limit) {
        List<Entry> selected = new ArrayList<>();
        int bytes = 0;
        for (Entry entry : bySends) {
            int size = MessageCodec.size(entry.rumour);
            if (bytes + size <= maxBytes) {
                bytes += size;
                selected.add(entry);
            }
            if (maxBytes - bytes < MessageCodec.SMALLEST_RUMOUR) {
                break;
            }
        }
        for (Entry entry : selected) {
            bySends.remove(entry);
            if (entry.sends + 1 >= limit) {
                byNode.remove(entry.rumour.about());
            } else {
                Entry again = new Entry(entry.rumour, entry.sends + 1, entry.serial);
                byNode.put(entry.rumour.about(), again);
                bySends.add(again);
            }
        }
        return selected.stream().map(Entry::rumour).toList();
    }

    private void forget(NodeId about) {
        Entry before = byNode.remove(about);
        if (before != null) {
            bySends.remove(before);
        }
    }

    private record Entry(Rumour rumour, int sends, long serial) {
    }
}
