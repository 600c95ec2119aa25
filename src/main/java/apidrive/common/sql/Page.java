package apidrive.common.sql;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A part of a list. A page can end early because its items are large, so only {@code hasMore} tells the last page
 * from the others.
 */
public record Page<T>(List<T> items, boolean hasMore) {
    public static <T> Page<T> empty() {
        return new Page<>(List.of(), false);
    }

    /** Returns the item after which the next page begins; empty if this is the last page, or has no item. */
    public Optional<T> continuesAfter() {
        return hasMore && !items.isEmpty() ? Optional.of(items.getLast()) : Optional.empty();
    }

    /**
     * Returns the items of all pages. Reads the first page now, so that a refusal comes before an answer has begun,
     * and each other page when the stream gets there.
     *
     * @param pageAfter returns the page after an item; the first page if there is no item
     */
    public static <T> Stream<T> stream(Function<Optional<T>, Page<T>> pageAfter) {
        Iterator<T> items = new Iterator<>() {
            private Page<T> page = pageAfter.apply(Optional.empty());
            private int next;

            @Override
            public boolean hasNext() {
                if (next == page.items.size() && page.hasMore) {
                    Optional<T> last = page.continuesAfter();
                    page = empty();  // frees the old page while the thread waits for a connection
                    page = pageAfter.apply(last);
                    next = 0;
                }
                return next < page.items.size();
            }

            @Override
            public T next() {
                return page.items.get(next++);
            }
        };
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(items, Spliterator.ORDERED), false);
    }
}
