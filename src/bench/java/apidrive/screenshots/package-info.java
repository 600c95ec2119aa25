/**
 * Takes the pictures of the documentation. {@code ops/screenshots} starts a demo, and runs
 * {@link apidrive.screenshots.Screenshots}.
 *
 * <p>To add a picture, add an entry to {@link apidrive.screenshots.UsePictures} or
 * {@link apidrive.screenshots.AdminPictures}. An entry operates the {@link apidrive.screenshots.Page} by its labels,
 * and fails if one is missing. The browser reaches the demo as {@code https://drive.example.org} through a
 * {@link apidrive.screenshots.TlsProxy}, so that the pages show the addresses of the documentation.
 */
package apidrive.screenshots;
