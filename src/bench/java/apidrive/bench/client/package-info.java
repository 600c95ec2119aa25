/** Minimal clients of HTTP and S3, which leave the processors to the servers, and the bytes that they send. */
package apidrive.bench.client;
