/** A Java client for applications that store their files in a Hifadhi shard. Hifadhi calls it the adapter. */
package apidrive.client.hifadhi;
