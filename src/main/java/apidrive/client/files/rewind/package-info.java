/**
 * The commands that rewind a folder, and that undo what one actor did. The server plans and runs each rewind; the
 * commands only ask and report.
 */
package apidrive.client.files.rewind;
