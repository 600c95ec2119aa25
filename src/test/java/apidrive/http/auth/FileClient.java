package apidrive.http.auth;

import java.net.http.HttpResponse;

/** Sends requests for files and folders through one protocol. Paths are those of {@link RightsModel}. */
interface FileClient {
    /** Whether the protocol can name this file or folder, so that only the rights decide about a request. */
    boolean reaches(String path);

    /** Whether the protocol can name the place of a new file or folder. */
    boolean reachesNew(String path);

    default boolean canMove(String from, String to) {
        return reaches(from) && reachesNew(to);
    }

    HttpResponse<byte[]> add(String path, String content);

    /** Replaces the content of a file. */
    HttpResponse<byte[]> change(String path, String content);

    /** Downloads a file, or lists a folder. */
    HttpResponse<byte[]> read(String path);

    HttpResponse<byte[]> move(String from, String to);

    /** Deletes a file, or a folder with everything in it. */
    HttpResponse<byte[]> delete(String path);
}
