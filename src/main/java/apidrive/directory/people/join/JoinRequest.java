package apidrive.directory.people.join;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.text.ParseException;
import java.util.Base64;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;
import com.nimbusds.jose.jwk.ECKey;

/**
 * A new node's request for the keys of a drive. It proves that the node has the token, without revealing it.
 *
 * @param token     the hash of the token's public key
 * @param node      the node that asks; only this node may repeat the request
 * @param answerKey the public key to which the answer is encrypted, made for this request
 */
public record JoinRequest(NodeId token, NodeId node, ECKey answerKey) {
    private static final String PURPOSE = "apidrive join request";
    /** Characters; a key has 126. A longer text could contain a certificate that fills the heap. */
    private static final int MAX_KEY_LENGTH = 256;

    /** Returns the body of a request, signed by the token and by the node. */
    public static Document sign(NodeKey token, NodeKey node, ECKey answerKey) {
        String answerText = answerKey.toPublicJWK().toJSONString();
        byte[] message = message(token.id(), node.id(), answerText);
        return new Document().with("AnswerKey", answerText)
                .with("TokenKey", encode(token.publicKey())).with("TokenSignature", encode(token.sign(message)))
                .with("NodeKey", encode(node.publicKey())).with("NodeSignature", encode(node.sign(message)));
    }

    /** Reads the body of a request. Throws MALFORMED unless both signatures are valid. */
    public static JoinRequest verify(Document body) {
        try {
            String answerText = body.text("AnswerKey").orElse("");
            if (answerText.length() > MAX_KEY_LENGTH) {
                throw MALFORMED.because("AnswerKey has more than " + MAX_KEY_LENGTH + " characters");
            }
            byte[] token = decode(body, "TokenKey");
            byte[] node = decode(body, "NodeKey");
            byte[] message = message(NodeId.of(token), NodeId.of(node), answerText);
            if (!NodeKey.verify(token, message, decode(body, "TokenSignature"))
                    || !NodeKey.verify(node, message, decode(body, "NodeSignature"))) {
                throw MALFORMED.because("the request is not signed by its token and its node");
            }
            return new JoinRequest(NodeId.of(token), NodeId.of(node), ECKey.parse(answerText));
        } catch (IllegalArgumentException | ParseException e) {
            throw MALFORMED.because("the request has an invalid key", e);
        }
    }

    static String encode(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Returns no bytes for a missing member. Throws {@link IllegalArgumentException} for an invalid one. */
    static byte[] decode(Document body, String name) {
        return Base64.getDecoder().decode(body.text(name).orElse(""));
    }

    private static byte[] message(NodeId token, NodeId node, String answerKey) {
        return String.join("\n", PURPOSE, token.toString(), node.toString(), answerKey).getBytes(UTF_8);
    }
}
