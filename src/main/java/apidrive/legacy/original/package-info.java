/** The protocol of the original API Drive: stores and retrieves single chunks, in BSON, JSON or XML. */
package apidrive.legacy.original;
