package apidrive.backup.keys;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import apidrive.api.node.JoinResource;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.transport.OutgoingHttp;
import apidrive.common.config.JoinToken;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.people.join.JoinGrant;
import apidrive.directory.people.join.JoinRequest;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.util.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Redeems a join token at a full node of its drive. */
public final class JoinClient {
    private static final Logger LOG = LoggerFactory.getLogger(JoinClient.class);
    private static final Timeout TIMEOUT = Timeout.ofSeconds(15);  // a node waits up to 5 s for its directory
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int MAX_ANSWER_BYTES = 64 * 1024;

    private final JoinToken token;
    private final ECKey answerKey;
    private final byte[] request;

    /** {@code self} is the key of the node that joins. */
    public JoinClient(JoinToken token, NodeKey self) {
        this.token = token;
        try {
            this.answerKey = new ECKeyGenerator(Curve.P_256).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException("Java lacks the curve P-256", e);
        }
        this.request = Format.JSON.write(JoinRequest.sign(NodeKey.ofEncoded(token.key().bytes()), self, answerKey));
    }

    /**
     * Asks the nodes in turn, again and again for up to {@code patience}. Throws {@link IllegalStateException} with a
     * message for the operator, at once if a node refuses the token.
     */
    public JoinGrant redeem(List<URI> nodes, Duration patience) {
        long begin = System.nanoTime();
        for (boolean isFirstRound = true; ; isFirstRound = false) {
            List<String> failures = new ArrayList<>();
            for (URI node : nodes) {
                try {
                    return ask(node);
                } catch (IOException | ProblemException e) {
                    failures.add(node + ": " + e.getMessage());
                }
            }
            if (System.nanoTime() - begin >= patience.toNanos()) {
                throw new IllegalStateException("No server accepted the join token. " + String.join("; ", failures)
                        + ". Start again with the same token. To ask another full node, add its URL after a comma.");
            }
            if (isFirstRound) {
                LOG.warn("The node waits for a server that accepts its join token: {}", String.join("; ", failures));
            }
            if (!Threads.sleep(PAUSE)) {
                throw new IllegalStateException("stopped while waiting to join");
            }
        }
    }

    private JoinGrant ask(URI node) throws IOException {
        HttpPost post = new HttpPost(node + JoinResource.PATH);
        post.setHeader("Accept", Format.JSON_TYPE);
        post.setEntity(new ByteArrayEntity(request, ContentType.APPLICATION_JSON));
        ConnectionConfig limits =
                ConnectionConfig.custom().setConnectTimeout(TIMEOUT).setSocketTimeout(TIMEOUT).build();
        try (CloseableHttpClient http =
                OutgoingHttp.client(OutgoingHttp.connections(1).setDefaultConnectionConfig(limits)).build()) {
            return JoinGrant.decrypt(http.execute(post, answer -> read(node, answer)), answerKey, token.directory());
        }
    }

    private static Document read(URI node, ClassicHttpResponse answer) throws IOException {
        byte[] bytes = answer.getEntity() == null ? new byte[0]
                : answer.getEntity().getContent().readNBytes(MAX_ANSWER_BYTES);
        Document body;
        try {
            body = Format.JSON.readDocument(bytes);
        } catch (ProblemException e) {
            throw new IOException("status " + answer.getCode() + ", and the answer is not from API Drive", e);
        }
        String detail = body.text("detail").orElse("").replaceAll("\\p{Cntrl}", " ");
        return switch (answer.getCode()) {
            case HttpStatus.SC_OK -> body;
            case HttpStatus.SC_FORBIDDEN ->
                    throw new IllegalStateException(node + " refused to join: " + detail + ".");
            default -> throw new IOException("status " + answer.getCode() + ", " + detail);
        };
    }
}
