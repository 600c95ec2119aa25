package apidrive.http.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.people.join.JoinRequest;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.sun.management.ThreadMXBean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Java copies the rest of a certificate for each value of indefinite length in it (X.690 §8.1.3.6). */
class HostileCertificateTest {
    private static final long MAX_BYTES = 8 << 20;

    static Stream<Named<ThrowingCallable>> readers() throws JOSEException {
        MasterKey masterKey = new MasterKey(new byte[32]);
        Map<String, Object> key = hostileKey();
        Map<String, Object> keys = Map.of("keys", List.of(key));
        String jwt = encode(Map.of("alg", "HS256", "jwk", key)) + ".e30.AAAA";
        String jwe = encode(Map.of("alg", "dir", "enc", "A256GCM", "jwk", key)) + "..AAAA.AAAA.AAAA";
        return Stream.of(Named.of("JWT", () -> masterKey.signer("test", InstantSource.system()).verify(jwt)),
                Named.of("JWE", () -> masterKey.decrypt(jwe)),
                Named.of("keys", () -> OidcAnswers.keys(answer(keys))),
                Named.of("metadata", () -> OidcAnswers.metadata(answer(Map.of("issuer", "http://127.0.0.1",
                        "jwks_uri", "http://127.0.0.1", "subject_types_supported", List.of("public"),
                        "client_registration_types_supported", List.of("automatic"), "jwks", keys)))),
                Named.of("ID token", () -> OidcAnswers
                        .tokens(answer(Map.of("access_token", "a", "token_type", "Bearer", "id_token", jwt)))));
    }

    @ParameterizedTest
    @MethodSource("readers")
    void a_certificate_in_a_key_is_not_parsed(ThrowingCallable reader) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        catchThrowable(reader);  // loads the classes
        long before = threads.getCurrentThreadAllocatedBytes();

        catchThrowable(reader);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(MAX_BYTES);
    }

    @Test
    void a_join_request_has_no_room_for_a_certificate() throws JOSEException {
        Document body = new Document().with("AnswerKey", JSONObjectUtils.toJSONString(hostileKey()));

        assertThat(catchThrowable(() -> JoinRequest.verify(body))).hasMessageContaining("AnswerKey has more than");
    }

    /** The certificate (RFC 5280 §4.1) names two different algorithms, so Java parses it but does not cache it. */
    private static Map<String, Object> hostileKey() throws JOSEException {
        ECKey pair = new ECKeyGenerator(Curve.P_256).generate();
        String ecdsa = "300a06082a8648ce3d0403";
        String name = "300c310a300806035504030c0161";  // CN=a
        String validity = "301e" + "170d3230303130313030303030305a".repeat(2);
        String alternativeName = "0603551d11" + wrap("31800000".repeat(3_600), "30", "a4", "30", "04");
        String signed = wrap("a003020102020101" + ecdsa + "02" + name + validity + name
                + HexFormat.of().formatHex(pair.toPublicKey().getEncoded()) + wrap(alternativeName, "30", "30", "a3"),
                "30");
        String certificate = wrap(signed + ecdsa + "03" + "030100", "30");
        Map<String, Object> key = pair.toPublicJWK().toJSONObject();
        key.put("x5c", List.of(Base64.getEncoder().encodeToString(HexFormat.of().parseHex(certificate))));
        return key;
    }

    /** Nests at least 256 bytes in DER values with these tags, the innermost first. All texts are hexadecimal. */
    private static String wrap(String content, String... tags) {
        return Stream.of(tags).reduce(content, (inner, tag) -> tag + "82%04x".formatted(inner.length() / 2) + inner);
    }

    private static String encode(Map<String, Object> header) {
        return Base64URL.encode(JSONObjectUtils.toJSONString(header)).toString();
    }

    private static HTTPResponse answer(Map<String, Object> body) {
        HTTPResponse answer = new HTTPResponse(200);
        answer.setHeader("Content-Type", "application/json");
        answer.setBody(JSONObjectUtils.toJSONString(body));
        return answer;
    }
}
