/**
 * The protocols of five older systems, each with its admin routes: the {@code original} API Drive, {@code sos},
 * {@code dtfc}, {@code hifadhi} and {@code cloudstrype}. Their answers are contracts, including the texts of errors.
 */
package apidrive.legacy;
