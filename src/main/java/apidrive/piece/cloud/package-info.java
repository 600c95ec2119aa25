/**
 * Stores in clouds: S3 buckets, WebDAV servers, and accounts with the providers Dropbox, OneDrive, Google Drive and
 * Box.
 *
 * <p>{@link Clouds} opens and checks them. Every request goes through {@code CloudHttp}, because users choose the
 * URLs: it connects only to checked addresses, and limits the size and duration of each answer. That is also why the
 * clients of the vendors are not used. For a provider, {@code OAuthClient} gets tokens, and {@code ProviderApi} sends
 * them with each request.
 *
 * <p>An answer counts as success, or as "no such piece", only if it has the form that the protocol prescribes. An
 * error page of a proxy is therefore an outage. Error messages never contain text from an answer.
 */
package apidrive.piece.cloud;
