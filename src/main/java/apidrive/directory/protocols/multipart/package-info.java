/** The unfinished uploads in parts of S3 clients and sync apps. {@link Multiparts} is the entry point. */
package apidrive.directory.protocols.multipart;
