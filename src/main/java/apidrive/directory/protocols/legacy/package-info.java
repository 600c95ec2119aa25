/**
 * The queries that only the older protocols need: Cloudstrype's ids, tags and attributes, and Hifadhi's space and
 * instances.
 */
package apidrive.directory.protocols.legacy;
