/**
 * Reads forms for the protocols that use them. A file in a form is streamed. The multipart support of servlet
 * containers was rejected, because it first writes the whole file to the local disk, unencrypted.
 */
package apidrive.http.form;
