/**
 * Makes thumbnails. The node uses only {@link PictureFormat} and {@link Converter}; the other classes run in a parser
 * process, starting with {@link ThumbnailTask}.
 *
 * <p>HEIC and video need installed programs. Their decoders are large and covered by patents, so the WAR has none.
 */
package apidrive.parser.picture;
