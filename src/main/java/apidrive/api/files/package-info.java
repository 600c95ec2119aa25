/**
 * Files and folders by their paths, {@code /api/drive/files/{space}/{path}}, and by shared links, {@code /s/{secret}}.
 * The pages on files and on sharing describe the requests.
 */
package apidrive.api.files;
