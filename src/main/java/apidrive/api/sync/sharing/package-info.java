/**
 * The menu "Share" of the sync apps: shares with people, with groups and by link, and the search for recipients.
 *
 * <p>These are the same shares as in the browser, under the rules of {@link apidrive.directory.features.share.Shares}.
 * The apps offer options that a share does not have, and no capability hides them. A request that uses one is refused,
 * so that the user does not rely on it.
 */
package apidrive.api.sync.sharing;
