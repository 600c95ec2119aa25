package apidrive.app.cost;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a node has sent from BEGIN to COMMIT or ROLLBACK, or in one round trip outside a transaction block. */
record Transaction(List<String> sent, int roundTrips) {
    private static final Pattern CONTROL = Pattern.compile("BEGIN.*|COMMIT|ROLLBACK");
    private static final Pattern WRITE = Pattern.compile("INSERT INTO|DELETE FROM|MERGE INTO|UPDATE \\w+\\.");

    /** Counts all but BEGIN, COMMIT and ROLLBACK. */
    long statements() {
        return sent.stream().filter(sql -> !CONTROL.matcher(sql).matches()).count();
    }

    boolean commitsWrite() {
        return !sent.contains("ROLLBACK") && sent.stream().anyMatch(WRITE.asPredicate());
    }

    boolean usesDirectory() {
        return sent.stream().anyMatch(sql -> sql.contains("directory."));
    }

    /** One line for each statement. */
    @Override
    public String toString() {
        return sent.stream().map(sql -> sql.replaceAll("\\s+", " ")).collect(Collectors.joining("\n    ", "  ", "\n"));
    }
}
