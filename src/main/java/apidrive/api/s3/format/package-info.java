/** S3's formats on the wire: XML documents, error codes and checksums. */
package apidrive.api.s3.format;
