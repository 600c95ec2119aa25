package apidrive.http.oidc;

import static apidrive.common.problem.Problem.PROVIDER_FAILED;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import com.google.common.base.CharMatcher;
import com.nimbusds.jose.JOSEObject;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import net.minidev.json.JSONObject;

/**
 * Parses the answers of a provider, but no certificate in them: the heap that Java needs for a hostile one grows with
 * the square of its size, and Nimbus would parse that of each key ({@code x5c}, RFC 7517 §4.7).
 */
final class OidcAnswers {
    private static final Pattern USED_METADATA = Pattern.compile("issuer|jwks_uri|.*_(endpoint|supported)");
    private static final Set<String> USED_TOKEN_MEMBERS = Set.of("access_token", "token_type", "id_token");
    private static final CharMatcher CONTAINERS = CharMatcher.anyOf("[{");
    /** The parsers of Nimbus are lenient, so not only commas separate values. */
    private static final CharMatcher SEPARATORS = CharMatcher.anyOf(",;\"'");
    private static final int MAX_CONTAINERS = 2_500;
    private static final int MAX_SEPARATORS = 20_000;  // 1,000 groups, each a distinguished name with many parts

    private OidcAnswers() {
    }

    /** Returns the text. Throws PROVIDER_FAILED if it has so many values that parsing it could take over a few MB. */
    static String requireFewValues(String json) {
        if (CONTAINERS.countIn(json) > MAX_CONTAINERS || SEPARATORS.countIn(json) > MAX_SEPARATORS) {
            throw PROVIDER_FAILED.because("the provider's answer has too many values");
        }
        return json;
    }

    static OIDCProviderMetadata metadata(HTTPResponse answer) throws ParseException {
        JSONObject members = answer.getBodyAsJSONObject();
        members.keySet().removeIf(USED_METADATA.asMatchPredicate().negate());
        return OIDCProviderMetadata.parse(members);
    }

    static JWKSet keys(HTTPResponse answer) throws java.text.ParseException {
        Map<String, Object> set = JSONObjectUtils.parse(answer.getBody());
        for (Map<String, Object> key : JSONObjectUtils.getJSONObjectArray(set, "keys")) {
            key.remove("x5c");
        }
        return JWKSet.parse(set);
    }

    /** Refuses an ID token that has a key in its header, which OpenID Connect Core 1.0 §2 advises against. */
    static OIDCTokens tokens(HTTPResponse answer) throws ParseException, java.text.ParseException {
        JSONObject members = answer.getBodyAsJSONObject();
        members.keySet().retainAll(USED_TOKEN_MEMBERS);
        if (members.get("id_token") instanceof String token) {
            Base64URL[] parts = JOSEObject.split(token);
            requireFewValues(parts[0].decodeToString() + parts[1].decodeToString());
            Map<String, Object> header = JSONObjectUtils.parse(parts[0].decodeToString());
            if (header.containsKey("jwk") || header.containsKey("epk")) {
                throw new ParseException("the header of the ID token contains a key");
            }
        }
        return OIDCTokenResponse.parse(members).getOIDCTokens();
    }
}
