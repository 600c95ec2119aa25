/**
 * The name, logo, colour and legal links that a drive shows in pages, e-mails and apps.
 *
 * <p>The logo is always a PNG, and the admin page converts other formats. An SVG could have scripts, mail programs do
 * not show it, and the server would have to parse it to make an icon.
 */
package apidrive.common.brand;
