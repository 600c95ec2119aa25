/** Measures a network of nodes on one machine: stores, retrievals, healing and sync. */
package apidrive.bench.network;
