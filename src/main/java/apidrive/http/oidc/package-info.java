/**
 * The client of an OpenID Connect provider: the authorization code flow with PKCE (OpenID Connect Core 1.0 §3.1).
 *
 * <p>{@link OidcClient} turns a code into a person, and {@link OidcCheck} tests the settings. A node remembers nothing
 * between requests: the browser keeps an {@link Attempt} in a signed cookie, and each sign-in reads the provider's
 * metadata and keys again. A cache was rejected, because sign-ins are rare and it would serve revoked keys.
 */
package apidrive.http.oidc;
