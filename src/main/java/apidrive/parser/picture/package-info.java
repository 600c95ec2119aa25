/**
 * Makes thumbnails, and PDFs of office files. The node uses only {@link PictureFormat} and {@link Converter}; the
 * other classes run in a parser process, starting with {@link ThumbnailTask} and {@link OfficePdfTask}.
 *
 * <p>HEIC and video need installed programs. Their decoders are large and covered by patents, so the WAR has none.
 *
 * <p>LibreOffice starts anew for each file, which takes about two seconds. One that keeps running would be faster, but
 * a file that takes it over could then read the files of other people.
 */
package apidrive.parser.picture;
