/** Creates, reads and replaces the key files of a node, and fetches them with a join token. */
package apidrive.app.keys;
