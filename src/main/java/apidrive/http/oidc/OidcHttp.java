package apidrive.http.oidc;

import static apidrive.common.problem.Problem.PROVIDER_FAILED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import apidrive.common.batch.Bulkhead;
import apidrive.common.problem.ProblemException;
import apidrive.piece.cloud.CloudHttp;
import apidrive.piece.cloud.CloudReply;
import apidrive.piece.cloud.CloudRequest;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;

/**
 * Sends the requests of Nimbus, whose own client limits neither the size of an answer nor its whole duration. Methods
 * throw PROVIDER_FAILED, and BUSY while too many requests wait for the provider. Thread-safe.
 */
public final class OidcHttp implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_ANSWER_BYTES = 512 << 10;  // 1,000 groups with the longest names, in base64
    private static final int MAX_RUNNING = 8;
    private static final int MAX_QUOTE = 300;  // characters

    /** A company's provider often has a private address, and only administrators choose it. */
    private final CloudHttp http = new CloudHttp(true, InetAddress::getAllByName, TIMEOUT, MAX_RUNNING);
    private final Bulkhead bulkhead = new Bulkhead(MAX_RUNNING, "too many sign-ins wait for the provider");

    /** Returns an answer of any status. */
    HTTPResponse send(HTTPRequest request) {
        Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json"));
        request.getHeaderMap().forEach((name, values) -> headers.put(name, values.get(0)));
        CloudReply reply = bulkhead.run(() -> exchange(new CloudRequest(request.getMethod().name(), request.getURI(),
                headers, Objects.requireNonNullElse(request.getBody(), "").getBytes(UTF_8))));
        HTTPResponse response = new HTTPResponse(reply.status());
        reply.headers().forEach(response::setHeader);
        response.setBody(OidcAnswers.requireFewValues(new String(reply.body(), UTF_8)));
        return response;
    }

    /** Returns the answer to a GET, which must have the status 200. */
    HTTPResponse get(URI url) {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, url));
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw PROVIDER_FAILED.because(url + " answers with the status " + response.getStatusCode());
        }
        return response;
    }

    /** Shortens a text of the provider for a message or a line of the log. */
    static String quote(String text) {
        String line = String.valueOf(text).replaceAll("\\p{Cntrl}", " ");
        return line.substring(0, Math.min(line.length(), MAX_QUOTE));
    }

    @Override
    public void close() {
        http.close();
    }

    private CloudReply exchange(CloudRequest request) {
        try {
            return http.exchange(request, MAX_ANSWER_BYTES);
        } catch (ProblemException e) {
            throw PROVIDER_FAILED.because(e.detail(), e);
        }
    }
}
