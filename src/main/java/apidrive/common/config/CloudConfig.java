package apidrive.common.config;

import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * The settings for stores in clouds.
 *
 * @param allowsPrivate whether a cloud may have a private address, or use http without TLS
 * @param apps          the providers that have a client id, by their names in URLs, such as {@code dropbox}
 * @param objectStore   the values Url, Bucket, Region, AccessKey and SecretKey; empty if no object store is set
 */
public record CloudConfig(boolean allowsPrivate, Map<String, App> apps, Map<String, String> objectStore) {
    @Override
    public String toString() {
        return apps.toString();  // never the secret key
    }

    /** The addresses of a provider. {@code CONTENT} is the API for uploads, if that has its own host. */
    public enum Endpoint { AUTHORIZE, TOKEN, API, CONTENT }

    /**
     * The app that the operator has registered with a provider. {@link #toString()} hides the secret.
     *
     * @param urls  replace the provider's usual addresses; without a slash at the end
     * @param scope replaces the usual scope
     */
    public record App(String clientId, String clientSecret, Map<Endpoint, URI> urls, Optional<String> scope) {
        @Override
        public String toString() {
            return clientId;
        }
    }
}
