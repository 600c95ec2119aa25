package apidrive.client.storage;

import java.io.PrintWriter;
import java.util.List;

import apidrive.client.cli.Table;
import apidrive.common.text.Formats;
import apidrive.common.wire.Document;
import apidrive.common.wire.Durations;

/** Prints the status of a space and its stores for a person. */
final class StatusText {
    private static final String ROW = "%-12s  %-8s  %10s  %10s  %10s  %s%n";

    private StatusText() {
    }

    static void printSpace(Document status, PrintWriter out) {
        out.println(Table.value(status, "Summary"));
        long waiting = status.number("WaitingBytes").orElse(0);
        if (waiting > 0) {
            String age = status.get("Policy", Document.class).flatMap(policy -> policy.text("MinAge"))
                    .flatMap(Durations::parse).filter(minAge -> !minAge.isZero())
                    .map(minAge -> ", once they are older than " + Durations.text(minAge)).orElse("");
            out.println("Files to move: " + Formats.bytes(waiting) + age);
        }
        status.text("Error").ifPresent(error -> out.println("Moving is stuck: " + Table.printable(error)));
        printCount(status, "DegradedStripes", "Stripes to repair: ", out);
        printCount(status, "UnreadableStripes", "Stripes that cannot be read: ", out);
        List<Document> stores = status.documents("Stores").stream()
                .filter(store -> !Table.value(store, "Kind").equals("server") || store.number("Pieces").orElse(0) > 0)
                .toList();
        if (!stores.isEmpty()) {
            out.println();
            printStores(stores, out);
        }
    }

    static void printStores(List<Document> stores, PrintWriter out) {
        out.printf(ROW, "KIND", "STATE", "STORED", "FREE", "CAPACITY", "NAME");
        for (Document store : stores) {
            long capacity = store.number("Capacity").orElse(-1);
            long free = Math.max(0, capacity - store.number("Used").orElse(0));
            out.printf(ROW, Table.value(store, "Kind"), Table.value(store, "State"),
                    Formats.bytes(store.number("Bytes").orElse(0)), capacity < 0 ? "-" : Formats.bytes(free),
                    capacity < 0 ? "-" : Formats.bytes(capacity),
                    Table.value(store, "Name") + store.text("Error").map(error -> ": " + Table.printable(error))
                            .orElse(""));
        }
    }

    private static void printCount(Document status, String name, String label, PrintWriter out) {
        status.number(name).stream().filter(count -> count > 0).forEach(count -> out.println(label + count));
    }
}
