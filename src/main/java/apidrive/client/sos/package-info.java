/** The part of SOS's command line that copies blobs between servers which form no network. */
package apidrive.client.sos;
