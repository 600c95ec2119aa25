package apidrive.http.auth;

import apidrive.testing.Reply;

/** Sends requests for files and folders through one protocol. Paths are those of {@link RightsModel}. */
interface FileClient {
    /** Whether the protocol can name this file or folder, so that only the rights decide about a request. */
    boolean reaches(String path);

    /** Whether the protocol can name the place of a new file or folder. */
    boolean reachesNew(String path);

    default boolean canMove(String from, String to) {
        return reaches(from) && reachesNew(to);
    }

    Reply add(String path, String content);

    /** Replaces the content of a file. */
    Reply change(String path, String content);

    /** Downloads a file, or lists a folder. */
    Reply read(String path);

    Reply move(String from, String to);

    /** Deletes a file, or a folder with everything in it. */
    Reply delete(String path);
}
