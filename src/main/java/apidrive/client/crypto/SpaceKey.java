package apidrive.client.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.wire.EncryptedForm;

/**
 * The key of an encrypted space. A name has the same encrypted form everywhere in the space, so a path resolves in one
 * request, and a move changes nothing below it. Thread-safe.
 */
public final class SpaceKey {
    private static final int MAX_NAME_BYTES = 720;  // the most whose encrypted form fits into 1,024 bytes
    private static final int NAME_BLOCK_BYTES = 16;  // names are padded, to hide their exact length
    private static final byte[] NO_CONTEXT = {};

    private final byte[] secret;
    private final byte[] id;
    private final Sealer names;
    private final String suffix;

    SpaceKey(byte[] secret) {
        this.secret = secret.clone();
        this.id = Arrays.copyOf(Sealer.derive(secret, Sealer.NO_SALT, "key id"), EncryptedForm.KEY_ID_BYTES);
        this.names = new Sealer(secret, Sealer.NO_SALT, "name");
        this.suffix = EncryptedForm.nameSuffix(id);
    }

    static SpaceKey random() {
        return new SpaceKey(Bytes.random(Sealer.KEY_BYTES));
    }

    /** Encrypts each name of a relative path. Throws a {@link CommandFailure} if a name is too long. */
    public String encryptPath(String path) {
        return Arrays.stream(path.split("/", -1)).map(name -> name.isEmpty() ? name : encryptName(name))
                .collect(Collectors.joining("/"));
    }

    /** Decrypts each name of a relative path; empty unless all are valid names under this key. */
    public Optional<String> decryptPath(String path) {
        boolean isFolder = path.endsWith("/");
        List<String> plain = new ArrayList<>();
        for (String name : path.substring(0, path.length() - (isFolder ? 1 : 0)).split("/", -1)) {
            Optional<String> decrypted = decryptName(name);
            if (decrypted.isEmpty()) {
                return Optional.empty();
            }
            plain.add(decrypted.get());
        }
        return Optional.of(String.join("/", plain) + (isFolder ? "/" : ""));
    }

    byte[] secret() {
        return secret.clone();
    }

    /** Identifies the key without revealing it, in base64. */
    String id() {
        return Base64.getEncoder().encodeToString(id);
    }

    private String encryptName(String name) {
        byte[] bytes = name.getBytes(UTF_8);
        if (bytes.length > MAX_NAME_BYTES) {
            throw new CommandFailure(ExitCode.FAILED, "in an encrypted space, a name has at most " + MAX_NAME_BYTES
                    + " bytes");
        }
        byte[] padded = Arrays.copyOf(bytes, bytes.length + Math.floorMod(-bytes.length, NAME_BLOCK_BYTES));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(names.seal(NO_CONTEXT, padded)) + suffix;
    }

    /** Accepts only the one form that {@link #encryptName} gives, so two entries never have the same plain name. */
    private Optional<String> decryptName(String stored) {
        try {
            return names.open(NO_CONTEXT, Base64.getUrlDecoder().decode(stored.replace(suffix, "")))
                    .filter(padded -> padded.length <= MAX_NAME_BYTES)
                    .map(padded -> new String(padded, UTF_8).replace("\0", ""))
                    .filter(name -> !name.matches("\\.{0,2}") && !name.contains("/")
                            && encryptName(name).equals(stored));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
