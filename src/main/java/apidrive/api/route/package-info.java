/**
 * What the protocols of other systems share: the root of one address, whose paths were each system's own.
 *
 * <p>A {@link apidrive.api.route.Protocol} claims requests by verb and shape of the path, so that each is at most one protocol's;
 * {@link apidrive.api.route.ProtocolFilter} asks them in turn before anything of ours sees the request. Below a folder that is named
 * after its system, as {@code /sos}, a protocol is by itself, and what it does not claim it refuses in its own words: clients that
 * take an address with a path work there. On a port that the settings give to protocols there is nothing else, so that a firewall can
 * tell uploads from downloads as it could with the originals.
 *
 * <p>What nobody claims at the shared root, and is not this node's own, the dtfc protocol refuses as the original did. Each
 * request passes the {@link apidrive.api.auth.Authenticator} before its protocol sees it; a protocol words the refusal.
 *
 * <p>Servlet mappings were ruled out: they know neither verbs nor shapes, and a path that two systems share (a PUT of any name is one
 * system's, a GET of some names another's) would need a servlet that does again what this filter does. So were virtual hosts and a
 * context for each protocol: they are the container's to configure, and a WAR is one context.
 */
package apidrive.api.route;
