/**
 * Answers downloads for all protocols: entity tags, conditions, ranges, and the headers that make untrusted content
 * safe in a browser.
 */
package apidrive.http.download;
