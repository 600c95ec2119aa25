/**
 * Names the owner of data outside private spaces: single chunks, objects, resumable uploads and public files. All
 * layers record it, and {@code apidrive.object.owner} limits it.
 */
package apidrive.common.owner;
