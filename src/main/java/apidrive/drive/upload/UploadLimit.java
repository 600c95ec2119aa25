package apidrive.drive.upload;

import java.util.function.LongConsumer;

/**
 * The rate limit of one client. Both parts throw RATE_LIMITED.
 *
 * @param requireRemaining checks that the client may still store this many chunks, and counts none of them
 * @param admit            counts one chunk, before it is stored
 */
public record UploadLimit(LongConsumer requireRemaining, Runnable admit) {
    public static final UploadLimit NONE = new UploadLimit(_ -> { }, () -> { });
    /** For a drive that belongs to no request, and so has no client to count chunks against. */
    public static final UploadLimit NO_UPLOADS = new UploadLimit(_ -> refuse(), UploadLimit::refuse);

    private static void refuse() {
        throw new IllegalStateException("this drive cannot store bytes");
    }
}
