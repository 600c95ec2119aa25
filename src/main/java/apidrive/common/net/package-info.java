/** Rules for addresses and connections that the settings, the node and the client share. Nothing uses the network. */
package apidrive.common.net;
