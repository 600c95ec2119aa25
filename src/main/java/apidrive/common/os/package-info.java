/** What differs between operating systems, for the node and the client. */
package apidrive.common.os;
