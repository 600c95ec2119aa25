package apidrive.client.crypto;

import java.util.Base64;
import java.util.List;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Table;
import apidrive.common.wire.Document;

/** The answer to {@code GET /api/drive/encryption}: the keys of an account as the server reports them, unverified. */
public record ServerKeys(Document document) {
    /** An encrypted space. It has no envelope until a member gives the account the key. */
    record Space(String name, String keyId, String sender, Optional<byte[]> envelope) {
    }

    String account() {
        return Table.value(document, "Account");
    }

    boolean hasKeyPair() {
        return document.get("Key", Document.class).isPresent();
    }

    List<Space> spaces() {
        return document.documents("Spaces").stream().map(space -> new Space(Table.value(space, "Name"),
                Base64.getEncoder().encodeToString(space.bytes("KeyId").orElse(new byte[0])),
                Table.value(space, "Sender"), space.bytes("Envelope"))).toList();
    }

    Optional<Space> space(String name) {
        return spaces().stream().filter(space -> space.name().equals(name)).findFirst();
    }

    AccountKey openByPassword(String password) {
        return open("ByPassword", UnlockSecret.ofPassword(password)).orElseThrow(() -> new CommandFailure(
                ExitCode.FAILED, "that is not your encryption password; if you have lost it, run apidrive encryption "
                + "recover"));
    }

    AccountKey openByRecoveryKey(String text) {
        return UnlockSecret.ofRecoveryKey(text).flatMap(key -> open("ByRecoveryKey", key)).orElseThrow(() ->
                new CommandFailure(ExitCode.FAILED, "that is not your recovery key, which begins with RK-"));
    }

    /** Returns this. Throws a {@link CommandFailure} if the server has left out the keys. */
    ServerKeys requireUnlimited() {
        if (document.get("IsLimited", Boolean.class).orElse(false)) {
            throw new CommandFailure(ExitCode.FAILED, "a limited login gets no keys; log in without --folder and "
                    + "--access, repeat this command, and then limit the login again");
        }
        return this;
    }

    /** Returns this. Throws a {@link CommandFailure} if the account has no key pair. */
    ServerKeys requireKeyPair() {
        if (!hasKeyPair()) {
            throw new CommandFailure(ExitCode.FAILED, "you have no encryption password yet; run apidrive encryption "
                    + "setup");
        }
        return this;
    }

    private Optional<AccountKey> open(String envelope, UnlockSecret secret) {
        return document.get("Key", Document.class).flatMap(key -> key.bytes("PublicKey").flatMap(publicKey ->
                key.bytes(envelope).flatMap(bytes -> AccountKey.open(publicKey, bytes, secret))));
    }
}
