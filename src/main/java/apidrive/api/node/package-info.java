/**
 * The routes that describe a node and its network: health, metrics, capacity, the list of servers, and the OpenAPI
 * document.
 */
package apidrive.api.node;
