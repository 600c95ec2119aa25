package apidrive.directory.people.join;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.text.ParseException;
import java.util.List;
import java.util.UUID;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDHDecrypter;
import com.nimbusds.jose.crypto.ECDHEncrypter;
import com.nimbusds.jose.jwk.ECKey;

/**
 * What a node gets for its join token. It travels encrypted with ECDH-ES (RFC 7518 §4.6) between two keys that exist
 * only for one request, so a recording stays unreadable even for an attacker who gets the token later.
 *
 * @param network     the name of the network
 * @param partitions  its number of partitions
 * @param networkKeys the lines of the network key's file
 * @param masterKeys  the lines of the master key's file; empty for a storage node
 */
public record JoinGrant(String network, long partitions, List<String> networkKeys, List<String> masterKeys) {
    private static final String PURPOSE = "apidrive join grant\n";

    /** Returns the answer to a request, signed by the directory. Throws MALFORMED if its key is unusable. */
    public Document encrypt(ECKey answerKey, NodeKey directory) {
        Document content = new Document().with("Network", network).with("Partitions", partitions)
                .with("NetworkKeys", String.join("\n", networkKeys)).with("MasterKeys", String.join("\n", masterKeys));
        JWEObject jwe = new JWEObject(new JWEHeader(JWEAlgorithm.ECDH_ES, EncryptionMethod.A256GCM),
                new Payload(Format.JSON.write(content)));
        try {
            jwe.encrypt(new ECDHEncrypter(answerKey));
        } catch (JOSEException e) {
            throw MALFORMED.because("AnswerKey is not a key for ECDH-ES", e);
        }
        String grant = jwe.serialize();
        return new Document().with("Grant", grant).with("DirectoryKey", JoinRequest.encode(directory.publicKey()))
                .with("Signature", JoinRequest.encode(directory.sign(message(grant))));
    }

    /**
     * Reads an answer with the private {@code answerKey}. Throws MALFORMED unless it comes from the directory with
     * this id, and answers this request.
     */
    public static JoinGrant decrypt(Document answer, ECKey answerKey, UUID directory) {
        try {
            String grant = answer.text("Grant").orElse("");
            byte[] signer = JoinRequest.decode(answer, "DirectoryKey");
            if (!NodeId.of(signer).uuid().equals(directory)
                    || !NodeKey.verify(signer, message(grant), JoinRequest.decode(answer, "Signature"))) {
                throw MALFORMED.because("the answer is not signed by the drive that created the token");
            }
            JWEObject jwe = JWEObject.parse(grant);
            jwe.decrypt(new ECDHDecrypter(answerKey));
            Document content = Format.JSON.readDocument(jwe.getPayload().toBytes());
            return new JoinGrant(content.text("Network").orElseThrow(), content.number("Partitions").orElseThrow(),
                    content.text("NetworkKeys").orElseThrow().lines().toList(),
                    content.text("MasterKeys").orElseThrow().lines().toList());
        } catch (IllegalArgumentException | ParseException | JOSEException e) {
            throw MALFORMED.because("the answer cannot be decrypted", e);
        }
    }

    /** Hides the keys. */
    @Override
    public String toString() {
        return network;
    }

    private static byte[] message(String grant) {
        return (PURPOSE + grant).getBytes(UTF_8);
    }
}
