/**
 * Lets people give other applications access to their files: OAuth 2.0 (RFC 6749) at the paths of
 * django-oauth-toolkit. It has the authorization code grant with PKCE (RFC 7636) and refresh tokens. RFC 9700 §2 rules
 * out the implicit and password grants.
 *
 * <p>The account page asks for consent. A page written by the server was rejected: the session's cookie is
 * SameSite=Strict, so the browser does not send it when it arrives from the application's site.
 */
package apidrive.legacy.cloudstrype.oauth;
