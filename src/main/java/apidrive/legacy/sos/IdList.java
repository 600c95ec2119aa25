package apidrive.legacy.sos;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

import apidrive.common.batch.Bulkhead;
import apidrive.directory.Entry;
import apidrive.directory.Listing;

/** Writes ids as a JSON array. It reads them page by page, so there may be any number of them. */
final class IdList {
    /** The number of ids per page. */
    static final int PAGE = 1_000;

    private final Function<String, Listing.Page> pages;
    private final Bulkhead.Permit permit;
    private final Listing.Page first;

    /**
     * Reads the first page, so that a failure still gets an error status. {@code pages} returns the page after an id;
     * {@code permit} is closed after the last page.
     */
    IdList(Function<String, Listing.Page> pages, Bulkhead.Permit permit) {
        this.pages = pages;
        this.permit = permit;
        try {
            this.first = pages.apply("");
        } catch (RuntimeException | Error e) {
            permit.close();
            throw e;
        }
    }

    void writeTo(OutputStream out) throws IOException {
        try (permit) {
            String separator = "[";
            for (Listing.Page page = first; page != null; page = page.next().map(pages).orElse(null)) {
                StringBuilder text = new StringBuilder();
                for (Entry entry : page.entries()) {
                    // letters and digits: nothing to escape
                    text.append(separator).append('"').append(entry.name()).append('"');
                    separator = ",";
                }
                out.write(text.toString().getBytes(StandardCharsets.US_ASCII));
            }
            out.write((separator.equals("[") ? "[]" : "]").getBytes(StandardCharsets.US_ASCII));
        }
    }
}
