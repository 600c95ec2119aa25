package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import apidrive.common.config.CloudConfig.Endpoint;
import apidrive.directory.features.store.StoreSecrets;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Sends the requests of one store to its provider, and refreshes its tokens. Methods throw STORE_UNAVAILABLE.
 *
 * @param refreshLock admits one refresh of this store at a time, so that waiting callers need no database connection
 * @param refreshes   limits the refreshes of all stores of the node
 */
record ProviderApi(OAuthClient client, UUID store, StoreSecrets secrets, Object refreshLock, Semaphore refreshes) {
    private static final long REFRESH_WAIT_SECONDS = 60;  // longer than a refresh that runs into its timeout
    private static final int MAX_REDIRECTS = 3;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    String url(Endpoint endpoint) {
        return client.url(endpoint);
    }

    /** Returns a request for a path, which begins with a slash, of the provider's main API. */
    CloudRequest request(String method, String path) {
        return CloudRequest.of(method, url(Endpoint.API) + path);
    }

    /** The name of the store's folder. */
    String folder() {
        return PieceNames.folder(store);
    }

    /** Sends a request with the access token. If the token is refused, refreshes it and sends the request again. */
    CloudReply send(CloudRequest request) {
        Map<String, String> saved = secrets.read(store);
        Map<String, String> tokens = client.needsRefresh(saved) ? refresh(saved) : saved;
        CloudReply reply = send(request, tokens);
        if (reply.status() == HttpStatus.SC_UNAUTHORIZED) {
            reply = send(request, refresh(tokens));
        }
        if (reply.status() == HttpStatus.SC_UNAUTHORIZED) {
            throw client.revoked();
        }
        return reply;
    }

    /** Downloads a piece from the signed URL to which an answer redirects. That URL never gets the token. */
    byte[] download(CloudReply redirect) {
        CloudReply reply = redirect;
        for (int count = 0; count < MAX_REDIRECTS && REDIRECTS.contains(reply.status()); count++) {
            URI target = reply.header("Location").flatMap(CloudRequest::parseUrl).orElseThrow(reply::unexpected);
            reply = client.http().send(CloudRequest.of("GET", target.toString()));
        }
        return reply.piece();
    }

    /** Replaces {@code stale}, unless another caller on any node has done so meanwhile. */
    private Map<String, String> refresh(Map<String, String> stale) {
        synchronized (refreshLock) {
            acquireRefreshPermit();
            try {
                return secrets.update(store, current -> current.equals(stale) ? client.refresh(current) : current);
            } finally {
                refreshes.release();
            }
        }
    }

    private void acquireRefreshPermit() {
        try {
            if (!refreshes.tryAcquire(REFRESH_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw STORE_UNAVAILABLE.because("too many stores are waiting for new tokens from their providers");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw STORE_UNAVAILABLE.because("the wait for new tokens was interrupted", e);
        }
    }

    private CloudReply send(CloudRequest request, Map<String, String> tokens) {
        return client.http().send(request.with("Authorization", "Bearer " + tokens.get(OAuthClient.ACCESS_TOKEN)));
    }
}
