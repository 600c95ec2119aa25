package apidrive.legacy.hifadhi;

import java.io.IOException;

import apidrive.http.Answer;

/**
 * One endpoint of the protocol.
 *
 * @param path below {@code /api/v1/}; a trailing slash means that a file id ({@link QueryString}) follows
 */
record Route(String method, String path, Guard guard, Handler handler) {
    /** The authorization that a route requires. */
    enum Guard {
        /** A right to the file, which the handler checks. */
        FILE,
        /** The key, or access to public files. */
        PUBLIC,
        /** The shard's key, or the password of applications. */
        KEY_OR_PASSWORD,
        /** The shard's key. */
        KEY
    }

    @FunctionalInterface
    interface Handler {
        Answer answer(HifadhiRequest request) throws IOException;
    }

    static Route withKey(String method, String path, Handler handler) {
        return new Route(method, path, Guard.KEY_OR_PASSWORD, handler);
    }
}
