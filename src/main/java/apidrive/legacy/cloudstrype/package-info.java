/**
 * The parts that all routes of Cloudstrype share.
 *
 * <p>{@link CloudstrypeProtocol} finds the {@link Route} of a request, authenticates the client, and writes errors as
 * Django REST framework does. Cloudstrype had two generations. The first ({@code /api/v1}, {@code /api/rest-auth})
 * answers with a page unless the client asks for JSON, and with 403 if the client is not signed in. The second answers
 * with JSON and 401. Both accept all credentials of an account.
 *
 * <p>JAX-RS resources were rejected: unlike protocols, they cannot be turned off or given a port in the settings.
 */
package apidrive.legacy.cloudstrype;
