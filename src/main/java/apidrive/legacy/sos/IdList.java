package apidrive.legacy.sos;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.batch.Bulkhead;
import apidrive.common.wire.JsonStream;
import apidrive.directory.Entry;

/** Writes ids as a JSON array. It reads them page by page, so there may be any number of them. */
final class IdList {
    private final Bulkhead.Permit permit;
    private final Stream<Entry> blobs;

    /** Reads the first page, so that a failure still gets an error status. Closes {@code permit} after the last. */
    IdList(Supplier<Stream<Entry>> listing, Bulkhead.Permit permit) {
        this.permit = permit;
        try {
            this.blobs = listing.get();
        } catch (RuntimeException | Error e) {
            permit.close();
            throw e;
        }
    }

    void writeTo(OutputStream out) throws IOException {
        try (permit) {
            JsonStream.write(blobs.map(Entry::name), out);
        }
    }
}
