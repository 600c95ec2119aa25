package apidrive.client.crypto;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.client.cli.Table;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.Document;

/** Calls the routes below {@code /api/drive/encryption}. Keys leave this class only in envelopes. */
record KeyRoutes(NodeQuery query) {
    /** An account that may use a space. It has no public key until it has chosen an encryption password. */
    record Member(String name, Optional<byte[]> publicKey, boolean hasKey) {
    }

    ServerKeys keys() throws InterruptedException {
        return new ServerKeys(query.get(url("")));
    }

    void createKeyPair(AccountKey own, String password, String recoveryKey) throws InterruptedException {
        query.send("POST", url("/key"), byPassword(own, password)
                .with("ByRecoveryKey", own.wrap(UnlockSecret.ofRecoveryKey(recoveryKey).orElseThrow(), salt())));
    }

    void changePassword(AccountKey own, String password) throws InterruptedException {
        query.send("PUT", url("/key"), byPassword(own, password));
    }

    void deleteKeyPair() throws InterruptedException {
        query.delete(url("/key"), Map.of());
    }

    void start(String space, SpaceKey key, AccountKey own) throws InterruptedException {
        query.send("PUT", url(space, ""), envelope(space, key, own, own.publicKey()));
    }

    void stop(String space) throws InterruptedException {
        query.delete(url(space, ""), Map.of());
    }

    List<Member> members(String space) throws InterruptedException {
        return query.get(url(space, "/members")).documents("Entries").stream()
                .map(member -> new Member(Table.value(member, "Name"), member.bytes("PublicKey"),
                        member.get("HasKey", Boolean.class).orElse(false))).toList();
    }

    void give(String space, SpaceKey key, AccountKey own, String member, byte[] publicKey)
            throws InterruptedException {
        query.send("PUT", url(space, "/members/" + ServerUrl.encoded(member)), envelope(space, key, own, publicKey));
    }

    private static Document byPassword(AccountKey own, String password) {
        return new Document().with("PublicKey", own.publicKey())
                .with("ByPassword", own.wrap(UnlockSecret.ofPassword(password), salt()));
    }

    private static Document envelope(String space, SpaceKey key, AccountKey own, byte[] recipient) {
        return new Document().with("KeyId", key.id()).with("PublicKey", recipient)
                .with("Envelope", own.wrap(key, space, recipient, salt()));
    }

    private static byte[] salt() {
        return Bytes.random(Sealer.SALT_BYTES);
    }

    private URI url(String space, String rest) {
        return url("/spaces/" + ServerUrl.encoded(space) + rest);
    }

    private URI url(String rest) {
        return query.server().api("encryption" + rest);
    }
}
