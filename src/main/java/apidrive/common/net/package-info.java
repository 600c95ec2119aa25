/** Rules for network addresses that the settings, the node and the client share. Nothing here uses the network. */
package apidrive.common.net;
