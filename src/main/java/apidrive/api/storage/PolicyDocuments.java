package apidrive.api.storage;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Duration;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Durations;
import apidrive.common.wire.Lifetime;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.Location;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.http.Fields;

/** Reads and writes storage policies as JSON. */
final class PolicyDocuments {
    private PolicyDocuments() {
    }

    /** Reads a policy. Without {@code Copies} it is erasure coding. Throws MALFORMED. */
    static StoragePolicy read(Document body) {
        Fields fields = new Fields(body)
                .only("Location", "Copies", "DataPieces", "ParityPieces", "MinBytes", "MinAge");
        StoragePolicy defaults = StoragePolicy.of(layout(fields));
        return new StoragePolicy(defaults.layout(),
                fields.number("MinBytes", 0, Long.MAX_VALUE).orElse(defaults.minBytes()),
                fields.text("MinAge").map(PolicyDocuments::age).orElse(defaults.minAge()));
    }

    static Document write(StoragePolicy policy) {
        Duration age = policy.minAge();
        return new Document().with("Location", policy.layout().location().text())
                .with("DataPieces", policy.layout().data()).with("ParityPieces", policy.layout().parity())
                .with("MinBytes", policy.minBytes())
                .with("MinAge", age.equals(Duration.ofDays(age.toDays())) ? "P" + age.toDays() + "D" : age.toString());
    }

    private static Layout layout(Fields fields) {
        Location location = Location.parse(fields.required("Location"))
                .orElseThrow(() -> MALFORMED.because("Location must be servers, members, clouds, external or "
                        + "object_store"));
        if (location == Location.OBJECT_STORE) {
            return Layout.OBJECT_STORE;
        }
        Optional<Integer> copies = fields.number("Copies", 1, Layout.MAX_PARITY + 1).map(Long::intValue);
        Optional<Integer> data = fields.number("DataPieces", 1, Layout.MAX_DATA).map(Long::intValue);
        Optional<Integer> parity = fields.number("ParityPieces", 0, Layout.MAX_PARITY).map(Long::intValue);
        if (copies.isPresent() && (data.isPresent() || parity.isPresent())) {
            throw MALFORMED.because("send either Copies, or DataPieces and ParityPieces");
        }
        return copies.map(count -> Layout.copies(location, count))
                .orElse(new Layout(location, data.orElse(Layout.DEFAULT_DATA), parity.orElse(Layout.DEFAULT_PARITY)));
    }

    private static Duration age(String text) {
        return Durations.parseOrSeconds(text).filter(age -> age.isZero() || Lifetime.isInRange(age))
                .orElseThrow(() -> MALFORMED.because("MinAge must be 0, or a duration such as " + Durations.EXAMPLES
                        + ", up to " + Lifetime.MAX.toDays() + " days"));
    }
}
