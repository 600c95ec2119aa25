package apidrive.legacy.hifadhi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

import apidrive.cluster.transport.OutgoingHttp;
import apidrive.common.config.SharedKey;
import apidrive.common.wire.Document;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** Calls other instances with the shard's key. It follows no redirects, which would reveal the key. Thread-safe. */
final class ShardClient implements AutoCloseable {
    static final String KEY = "SHARD-KEY";
    /** The header with the address of the client on whose behalf an instance calls. */
    static final String CLIENT = "HTTP-X-FORWARDED-FOR";
    static final String RELAYED = "Apidrive-Relayed";

    /** For simple calls. They must fit within a delete, for which an original instance waits only five seconds. */
    static final Timeout SHORT = Timeout.ofSeconds(3);
    /** For downloads, and for calls whose receiver makes short calls in turn. */
    static final Timeout MEDIUM = Timeout.ofSeconds(10);
    /** For calls that copy a file before they answer. */
    static final Timeout LONG = Timeout.ofHours(1);

    private static final int MAX_CONNECTIONS = 256;
    private static final int MAX_TEXT_BYTES = 1 << 20;

    /**
     * A request to an instance.
     *
     * @param target  path and query below {@code /api/v1/}, percent-encoded
     * @param timeout how long the instance may be silent
     */
    record Message(String method, String target, Map<String, String> headers, Optional<HttpEntity> body,
            Timeout timeout) {
        static Message of(String method, String target, Timeout timeout) {
            return new Message(method, target, Map.of(), Optional.empty(), timeout);
        }

        static Message form(String target, String encodedFields, Timeout timeout) {
            return new Message("POST", target, Map.of(), Optional.of(new StringEntity(encodedFields,
                    ContentType.APPLICATION_FORM_URLENCODED.withCharset(UTF_8))), timeout);
        }

        static Message json(String target, Map<String, String> headers, Document body) {
            return new Message("POST", target, headers,
                    Optional.of(new StringEntity(Answers.toJson(body), ContentType.APPLICATION_JSON)), SHORT);
        }
    }

    /** A complete answer. */
    record Reply(int status, String text) {
        /** Returns the text; throws the instance's error as a {@link HifadhiError}. */
        String require() {
            if (status != 200) {
                throw refusal();
            }
            return text;
        }

        HifadhiError refusal() {
            return new HifadhiError(status < 400 ? 502 : status, text);
        }
    }

    /** An answer whose body has not been read. Closing it cancels the rest. */
    record OpenReply(HttpUriRequestBase request, ClassicHttpResponse response) implements AutoCloseable {
        Reply readAndClose() throws IOException {
            try (this) {
                HttpEntity body = response.getEntity();
                return new Reply(response.getCode(),
                        body == null ? "" : new String(body.getContent().readNBytes(MAX_TEXT_BYTES), UTF_8));
            }
        }

        @Override
        public void close() {
            request.cancel();
        }
    }

    private final Optional<SharedKey> key;
    private final CloseableHttpClient http = OutgoingHttp.client(OutgoingHttp.connections(MAX_CONNECTIONS)
            .setDefaultConnectionConfig(
                    ConnectionConfig.custom().setConnectTimeout(SHORT).setSocketTimeout(SHORT).build()))
            .setConnectionReuseStrategy((request, response, context) -> false).build();

    ShardClient(Optional<SharedKey> key) {
        this.key = key;
    }

    /** Converts an address to a URL; the scheme defaults to http. */
    static String url(String address) {
        return address.contains("://") ? address : "http://" + address;
    }

    /** Returns the answer; empty if the instance cannot be reached. */
    Optional<Reply> send(String address, Message message) {
        try {
            return Optional.of(open(address, message).readAndClose());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    OpenReply open(String address, Message message) throws IOException {
        HttpUriRequestBase request =
                new HttpUriRequestBase(message.method(), URI.create(url(address) + "/api/v1/" + message.target()));
        request.setConfig(RequestConfig.custom().setAuthenticationEnabled(false).setProtocolUpgradeEnabled(false)
                .setConnectionRequestTimeout(SHORT).setResponseTimeout(message.timeout()).build());
        key.ifPresent(secret -> request.setHeader(KEY, new String(secret.bytes(), UTF_8)));
        request.setHeader(RELAYED, "true");
        message.headers().forEach(request::setHeader);
        message.body().ifPresent(request::setEntity);
        return new OpenReply(request, http.executeOpen(null, request, null));
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
