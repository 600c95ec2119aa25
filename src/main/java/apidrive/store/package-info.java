/**
 * Stores: places for the bytes of private files, other than the chunks of the network.
 *
 * <p>{@link apidrive.store.ByteStore} is the whole contract, and each sub-package implements it. A store knows only
 * random keys and encrypted pieces. The directory records which piece is where.
 */
package apidrive.store;
