/** The protocol of the original API Drive: stores and retrieves single chunks, with bodies in BSON or JSON. */
package apidrive.legacy.original;
