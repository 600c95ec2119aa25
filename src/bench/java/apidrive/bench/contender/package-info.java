/** The operations whose speed is measured. Each is a {@link Contender}. */
package apidrive.bench.contender;
