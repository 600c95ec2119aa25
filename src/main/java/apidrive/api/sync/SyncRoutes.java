package apidrive.api.sync;

import java.io.IOException;
import java.util.Map;

import apidrive.http.Answer;

/** A part of the protocol of the sync apps. Thread-safe. */
public interface SyncRoutes {
    /** Answers requests with any method, and checks the sign-in itself. An exception becomes an error answer. */
    @FunctionalInterface
    interface Route {
        Answer answer(SyncCall call) throws IOException;
    }

    /** Returns the routes by {@link SyncCall#path}. A path that ends in {@code /*} also covers all paths below it. */
    Map<String, Route> routes();
}
