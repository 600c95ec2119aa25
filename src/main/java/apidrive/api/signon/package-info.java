/**
 * The routes of single sign-on: the sign-in with OpenID Connect, and what administrators set up.
 *
 * <p>The redirect URI is the account page, which posts the provider's answer. So the cookies stay
 * {@code SameSite=Strict}, no route redirects to an address that a client names, and a failure is shown in words.
 */
package apidrive.api.signon;
