/**
 * Sends the messages of {@link apidrive.directory.features.webhook webhooks}. {@link WebhookJob} runs on the node that
 * has the directory's jobs, and {@link Receivers} signs and posts each message.
 *
 * <p>Each webhook with something to send gets a thread of its own. A small pool was rejected: a few slow receivers
 * would hold up all others.
 */
package apidrive.drive.webhook;
