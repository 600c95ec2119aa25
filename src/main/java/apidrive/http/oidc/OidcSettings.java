package apidrive.http.oidc;

import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.wire.Document;
import apidrive.directory.people.provider.GroupRules;
import apidrive.directory.people.provider.Provider;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.http.Fields;
import apidrive.piece.cloud.CloudRequest;

/**
 * The settings that only OpenID Connect has.
 *
 * @param redirectUris the account page at each address under which people open the drive
 * @param scopes       separated by spaces; they include {@code openid}
 * @param groupsClaim  the claim with a person's groups; dots lead into objects, as in {@code realm_access.roles}
 */
public record OidcSettings(String clientId, List<String> redirectUris, String scopes, String groupsClaim) {
    private static final String CLIENT_ID = "ClientId";
    private static final String REDIRECT_URIS = "RedirectUris";
    private static final String SCOPES = "Scopes";
    private static final String GROUPS_CLAIM = "GroupsClaim";
    private static final int MAX_URIS = 20;
    private static final Pattern TEXT = Pattern.compile("[ -~]{1,500}");  // VSCHAR of RFC 6749 Appendix A
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");
    private static final String DISCOVERY_PATH = "/.well-known/openid-configuration";

    /**
     * Reads the settings that an administrator has sent. Without a {@code ClientSecret}, the stored one stays if the
     * issuer does: it must not go to another server. Throws MALFORMED.
     */
    public static Provider parse(Document body, Optional<Provider> stored) {
        Fields fields = new Fields(body).only("Name", "Issuer", CLIENT_ID, "ClientSecret", REDIRECT_URIS, SCOPES,
                GROUPS_CLAIM, GroupRules.REQUIRED, GroupRules.ADMINISTRATORS, GroupRules.CREATES_GROUPS,
                GroupRules.PREFIX);
        String issuer = requireText("Issuer", fields.required("Issuer")).replace(DISCOVERY_PATH, "");
        if (secureUrl(issuer).filter(url -> url.getRawQuery() == null).isEmpty()) {
            throw MALFORMED.because("the issuer must look like https://id.example.org/realms/company; only a provider "
                    + "on this machine may use http");
        }
        Optional<String> secret = fields.has("ClientSecret")
                ? fields.text("ClientSecret").filter(text -> !text.isBlank())
                        .map(text -> requireText("ClientSecret", text))
                : stored.filter(old -> old.issuer().equals(issuer)).flatMap(Provider::secret);
        return new Provider(ProviderKind.OIDC, fields.required("Name"), issuer, of(body).toDocument(), secret,
                GroupRules.of(body));
    }

    /** Returns the members that {@link #parse} reads, with {@code HasClientSecret} in place of the secret. */
    public static Document describe(Provider provider) {
        Document document = new Document().with("Name", provider.name()).with("Issuer", provider.issuer())
                .with("HasClientSecret", provider.secret().isPresent());
        of(provider.settings()).toDocument().members().forEach(document::with);
        return provider.groups().addTo(document);
    }

    static OidcSettings of(Document document) {
        Fields fields = new Fields(document);
        List<String> uris = fields.texts(REDIRECT_URIS).orElse(List.of());
        if (uris.isEmpty() || uris.size() > MAX_URIS || !uris.stream().allMatch(uri -> TEXT.matcher(uri).matches()
                && CloudRequest.parseUrl(uri).isPresent() && uri.matches("[^?#]*/account/"))) {
            throw MALFORMED.because("there must be 1 to " + MAX_URIS + " redirect URIs, and each must look like "
                    + "https://drive.example.org/account/");
        }
        String scopes = requireText(SCOPES, fields.text(SCOPES).orElse("openid profile email"));
        if (!List.of(scopes.split(" ")).contains("openid")) {
            throw MALFORMED.because("the scopes must include openid");
        }
        return new OidcSettings(requireText(CLIENT_ID, fields.required(CLIENT_ID)), uris, scopes,
                requireText(GROUPS_CLAIM, fields.text(GROUPS_CLAIM).orElse("groups")));
    }

    /** Returns the URL of an issuer's metadata (OpenID Connect Discovery 1.0 §4). */
    static URI discoveryUrl(String issuer) {
        return URI.create(issuer.replaceFirst("/$", "") + DISCOVERY_PATH);
    }

    /** Returns a URL if it uses TLS, or leads to this machine. */
    static Optional<URI> secureUrl(String text) {
        return CloudRequest.parseUrl(text).filter(url -> url.getRawFragment() == null)
                .filter(url -> url.getScheme().equals("https") || LOOPBACK.matcher(url.getHost()).matches());
    }

    private Document toDocument() {
        return new Document().with(CLIENT_ID, clientId).with(REDIRECT_URIS, redirectUris).with(SCOPES, scopes)
                .with(GROUPS_CLAIM, groupsClaim);
    }

    private static String requireText(String member, String text) {
        if (!TEXT.matcher(text.strip()).matches()) {
            throw MALFORMED.because(member + " must have 1 to 500 printable ASCII characters");
        }
        return text.strip();
    }
}
