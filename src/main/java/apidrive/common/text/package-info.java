/**
 * Sizes and times in the words that people read, in messages of the node and of the client. The pages write the same
 * in {@code shared/format.js}. The format of the reader's locale was rejected: the sentences around are English.
 */
package apidrive.common.text;
