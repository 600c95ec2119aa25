package apidrive.common.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Collects items until a page has reached its {@link PageLimit}. Not thread-safe. */
public final class PageBuilder<T> {
    /** The default page of an answer needs one round trip. 128 of the largest rows have 2 MiB. */
    private static final Sql.Fetch OF_ANSWER = new Sql.Fetch(128, 128);
    /** A few large rows fill a small page, and the rest of a fetch is wasted. */
    private static final Sql.Fetch OF_SMALL_PAGE = new Sql.Fetch(16, 128);

    private final PageLimit limit;
    private final ToIntFunction<T> textBytes;
    private final List<T> items = new ArrayList<>();
    private long bytes;
    private boolean hasMore;

    /** {@code textBytes} returns the {@linkplain PageLimit#bytes(String) bytes} of the texts that clients chose. */
    public PageBuilder(PageLimit limit, ToIntFunction<T> textBytes) {
        this.limit = limit;
        this.textBytes = textBytes;
    }

    /** The LIMIT for the next query: the items that still fit, and one that shows whether another page follows. */
    public int wanted() {
        return limit.items() - items.size() + 1;
    }

    /** The bytes that are left; at least one, so that a page with this limit has an item. */
    public int bytesLeft() {
        return (int) Math.max(1, limit.bytes() - bytes);
    }

    /** Whether an item did not fit. */
    public boolean isComplete() {
        return hasMore;
    }

    /** Adds an item; returns false if it belongs to the next page. */
    public boolean add(T item) {
        hasMore = items.size() == limit.items() || bytes >= limit.bytes();
        if (!hasMore) {
            items.add(item);
            bytes += PageLimit.ITEM_BYTES + textBytes.applyAsInt(item);
        }
        return !hasMore;
    }

    /** Adds the rows of a query as far as they fit, and returns the page. The connection must be in a transaction. */
    public Page<T> read(Connection connection, String sql, Sql.Reader<T> reader, Object... values)
            throws SQLException {
        return readPresent(connection, sql, row -> Optional.of(reader.read(row)), values);
    }

    /** Adds the rows of a query like {@link #read}, except those for which {@code reader} returns no item. */
    public Page<T> readPresent(Connection connection, String sql, Sql.Reader<Optional<T>> reader, Object... values)
            throws SQLException {
        Sql.eachWhile(connection, sql, limit.bytes() < PageLimit.ANSWER_BYTES ? OF_SMALL_PAGE : OF_ANSWER,
                row -> reader.read(row).map(this::add).orElse(true), values);
        return page();
    }

    public Page<T> page() {
        return new Page<>(items, hasMore);
    }
}
