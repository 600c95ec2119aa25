package apidrive.http.oidc;

import java.util.Map;
import java.util.regex.Pattern;

import com.nimbusds.jose.JOSEObject;
import com.nimbusds.jose.jwk.JWKSet;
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

    private OidcAnswers() {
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
        if (answer.getBodyAsJSONObject().get("id_token") instanceof String token) {
            Map<String, Object> header = JSONObjectUtils.parse(JOSEObject.split(token)[0].decodeToString());
            if (header.containsKey("jwk") || header.containsKey("epk")) {
                throw new ParseException("the header of the ID token contains a key");
            }
        }
        return OIDCTokenResponse.parse(answer).getOIDCTokens();
    }
}
