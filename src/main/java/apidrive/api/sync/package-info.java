/**
 * The protocol of the Nextcloud apps for desktops and phones: WebDAV with some additions, and a few routes in JSON.
 *
 * <p>{@link SyncProtocol} passes each request to the {@link SyncRoutes} with the longest matching path. The routes are
 * in the sub-packages; they translate, and decide nothing. The protocol has no specification, so the sources of the
 * apps are the reference.
 *
 * <p>An app deletes the files that a listing lacks. So a failure is never an empty or a shorter listing.
 */
package apidrive.api.sync;
