package apidrive.directory.features.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.common.sql.Sql;

/** The rows of {@code ledger_detail} of one payer: where its bytes are. Triggers keep them exact. */
record StoredBytes(List<Sum> sums) {
    /** The payer that has the pieces of all spaces. */
    static final String DRIVE = "drive";

    private static final String SELECT = "SELECT category, size_bits, bytes, units FROM directory.details(?)";

    /** {@code units} are pieces or chunks. Each object has from {@code minSize} to {@code maxSize} bytes. */
    record Sum(String category, long minSize, long maxSize, long bytes, long units) {
        boolean isInline() {
            return category.equals("inline");
        }

        /** Whether the sum has the objects that are not inline, both those in chunks and those in pieces. */
        boolean isAllObjects() {
            return category.equals("object");
        }

        boolean isIn(Store store) {
            return category.equals("store " + store.id());
        }

        boolean isFixed() {
            return category.startsWith("fixed ");
        }

        /** Whether the sum has the objects with one {@link #layout}. */
        boolean isMoved() {
            return isFixed() || category.startsWith("moved ");
        }

        Layout layout() {
            String[] words = category.split(" ", -1);
            return new Layout(Location.parse(words[1]).orElseThrow(), Integer.parseInt(words[2]),
                    Integer.parseInt(words[3]));
        }

        /** Whether the policy moves each of these objects from this layout, or from chunks. */
        boolean leaves(Optional<Layout> current, StoragePolicy policy) {
            return policy.target(minSize, policy.minAge(), current).isPresent()
                    && policy.target(maxSize, policy.minAge(), current).isPresent();
        }
    }

    /** Reads the sums of {@code space NUMBER}, or of the {@link #DRIVE}. */
    static StoredBytes of(Connection connection, String payer) throws SQLException {
        return new StoredBytes(Sql.rows(connection, SELECT, row -> {
            long maxSize = (1L << row.getInt(2)) - 1;
            return new Sum(row.getString(1), maxSize - maxSize / 2, maxSize, row.getLong(3), row.getLong(4));
        }, payer));
    }

    long bytes(Predicate<Sum> chosen) {
        return sums.stream().filter(chosen).mapToLong(Sum::bytes).sum();
    }

    long units(Predicate<Sum> chosen) {
        return sums.stream().filter(chosen).mapToLong(Sum::units).sum();
    }

    List<Layout> layouts() {
        return sums.stream().filter(Sum::isMoved).map(Sum::layout).distinct().toList();
    }

    /**
     * Returns the size of the objects that the policy will move. Sizes are known only between two powers of two. So if
     * the policy's least size is not one, the result may lack the objects within a factor of two of it.
     */
    long waiting(StoragePolicy policy) {
        Predicate<Sum> leavesChunks = sum -> sum.leaves(Optional.empty(), policy);
        return bytes(leavesChunks.and(Sum::isAllObjects)) - bytes(leavesChunks.and(Sum::isMoved))
                + bytes(sum -> sum.isMoved() && !sum.isFixed() && sum.leaves(Optional.of(sum.layout()), policy));
    }
}
