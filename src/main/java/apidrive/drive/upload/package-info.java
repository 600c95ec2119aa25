/** The rules for all uploads, whatever the protocol. {@link ContentWriter} applies them. */
package apidrive.drive.upload;
