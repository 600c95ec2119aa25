/**
 * Serves the web pages ({@link PageFilter}). They are static files in {@code webapp/} that use only web standards,
 * need no build step, and call the public API like any other client.
 *
 * <p>{@link Documentation} renders the pages below {@code /docs/}. The browser searches them, with
 * {@code shared/docs-search.js}: they are small enough to download.
 *
 * <p>The container's default servlet is not enough. It detects changes by time and size, but all files of a
 * reproducible WAR have the same time, so browsers would keep stale files after an upgrade. Some containers also send
 * no ETag. Libraries come as WebJars and are read from the class path, because the container's jar scanning is turned
 * off.
 */
package apidrive.api.pages;
