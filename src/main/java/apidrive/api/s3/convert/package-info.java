/**
 * Converts between S3's headers and documents and the types of the directory. Nothing here reads or changes a row, so
 * several operations can share it.
 */
package apidrive.api.s3.convert;
