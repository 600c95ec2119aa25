/**
 * Terminal support that all commands share: exit codes, progress bars, prompts, results as text or JSON, and the
 * folders for the client's own files. Results go to stdout; progress and errors go to stderr.
 */
package apidrive.client.cli;
