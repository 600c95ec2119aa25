package apidrive.directory.people.credential;

import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

import apidrive.directory.base.identity.Account;
import apidrive.directory.base.secret.Secret;

/**
 * An OAuth 2.0 client (RFC 6749 §2). The constructor throws MALFORMED for a bad name or redirect URI.
 *
 * @param owner name of the account that registered it
 * @param hash  of its secret; empty for a public client
 */
public record Application(UUID id, String owner, String name, Optional<String> hash, List<String> redirectUris) {

    private static final int MAX_URIS = 10;
    private static final int MAX_URI_LENGTH = 1_000;
    private static final Pattern LOOPBACK =
            Pattern.compile("^(http://(?:127\\.0\\.0\\.1|\\[::1]|localhost))(?::\\d{1,5})?(?=[/?]|\\z)");

    public Application {
        name = Account.label(name);
        redirectUris = List.copyOf(redirectUris);
        if (redirectUris.isEmpty() || redirectUris.size() > MAX_URIS
                || !redirectUris.stream().allMatch(Application::isSafe)) {
            throw MALFORMED.because("an application has 1 to " + MAX_URIS + " redirect URIs without a fragment: "
                    + "https, http on this computer, or a scheme such as org.example.app")
                    .withReason("redirect-uri", MAX_URIS);
        }
    }

    /** Whether the URI is registered. Only the port of a loopback address may differ (RFC 9700 §2.1). */
    public boolean redirectsTo(String uri) {
        return redirectUris.stream().map(Application::withoutPort).anyMatch(withoutPort(uri)::equals);
    }

    /** The redirect URI to use if a request omits it (RFC 6749 §3.1.2.3). */
    public Optional<String> defaultRedirectUri() {
        return redirectUris.size() == 1 ? Optional.of(redirectUris.get(0)) : Optional.empty();
    }

    /** Whether the secret is right. A public client needs none. */
    public boolean accepts(String secret) {
        return hash.map(stored -> Secret.areEqual(stored, Secret.hash(secret))).orElse(true);
    }

    private static String withoutPort(String uri) {
        return LOOPBACK.matcher(uri).replaceFirst("$1");
    }

    /** Allows the three kinds of URI in RFC 8252 §7, which rules out {@code javascript:} and {@code data:}. */
    private static boolean isSafe(String text) {
        try {
            URI uri = new URI(text);
            boolean isPlain = text.length() <= MAX_URI_LENGTH && uri.toASCIIString().equals(text) && uri.isAbsolute()
                    && uri.getFragment() == null && uri.getUserInfo() == null;
            boolean isHttps = "https".equals(uri.getScheme()) && uri.getHost() != null;
            return isPlain && (isHttps || LOOPBACK.matcher(text).find() || uri.getScheme().contains("."));
        } catch (URISyntaxException _) {
            return false;
        }
    }
}
