package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

import com.google.common.collect.Lists;

/** The names of pieces in a cloud. A piece is named by its key, in a folder that is named after its store. */
final class PieceNames {
    static final int PAGE_SIZE = 1_000;
    private static final Duration MAX_LISTING = Duration.ofMinutes(30);  // a server could send pages without end
    private static final Pattern KEY = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** A part of a listing. {@code next} is the cursor of the next page; empty on the last one. */
    record Page(List<String> names, Optional<String> next) {
    }

    private PieceNames() {
    }

    /** Returns the name of a store's folder. It contains the id, so that several stores can share a bucket. */
    static String folder(UUID store) {
        return "apidrive-" + store;
    }

    /** Reads a listing with {@link #readPages}, and passes the names that are keys to {@code keys}. */
    static void list(Function<Optional<String>, Page> read, Consumer<List<UUID>> keys) {
        readPages(read, names -> Lists.partition(keys(names), PAGE_SIZE).forEach(keys));
    }

    /** Returns the names that are keys, in the same order. */
    static List<UUID> keys(List<String> names) {
        return names.stream().filter(KEY.asMatchPredicate()).distinct().map(UUID::fromString).toList();
    }

    /**
     * Passes each page of a listing to {@code names}. {@code read} gets an empty cursor for the first page. Throws
     * STORE_UNAVAILABLE if the listing does not end.
     */
    static void readPages(Function<Optional<String>, Page> read, Consumer<List<String>> names) {
        long start = System.nanoTime();
        Optional<String> cursor = Optional.empty();
        do {
            Page page = read.apply(cursor);
            names.accept(page.names());
            boolean isLate = System.nanoTime() - start > MAX_LISTING.toNanos();
            if (page.next().isPresent() && (isLate || page.next().equals(cursor))) {
                throw STORE_UNAVAILABLE.because("the cloud's list of pieces does not end");
            }
            cursor = page.next();
        } while (cursor.isPresent());
    }
}
