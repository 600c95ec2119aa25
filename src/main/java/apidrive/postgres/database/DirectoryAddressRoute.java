package apidrive.postgres.database;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.membership.KnownDirectory.Position;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.secret.MasterKey;

/**
 * Tells a node of the closed network which drive this node belongs to, and a full node also where the directory is.
 * The caller proves that it has the master key by encrypting its own id, and the address is encrypted with that key.
 */
public final class DirectoryAddressRoute {
    private static final String PATH = "/api/peer/directory-address";
    private static final Duration TIMEOUT = Duration.ofSeconds(15);  // an embedded directory may have to restart
    private static final int MAX_BYTES = 16_384;
    private static final String PROOF = "asks for the address of the directory: ";

    /**
     * What a peer knows.
     *
     * @param drive      the directory and the epoch that it remembers; empty if it belongs to no drive yet
     * @param address    empty unless the peer can use the directory now, and may pass its address on
     * @param isWrongKey whether the peer uses the directory, with another master key than the caller's
     */
    public record Answer(Optional<Position> drive, Optional<DirectoryAddress> address, boolean isWrongKey) {
    }

    private DirectoryAddressRoute() {
    }

    /** Asks a peer. Throws what {@link PeerClient#call} throws. */
    public static Answer ask(PeerClient client, URI peer, MasterKey masterKey) {
        Document request = new Document().with("Proof", masterKey.encrypt(PROOF + client.signer().id()));
        Document answer =
                Format.BSON.readDocument(client.call(peer, PATH, Format.BSON.write(request), TIMEOUT, MAX_BYTES));
        return new Answer(
                answer.text("Directory").map(id ->
                        new Position(UUID.fromString(id), answer.number("Epoch").orElse(0L), 0)),
                answer.text("Address").flatMap(masterKey::decrypt).map(DirectoryAddress::parse),
                answer.get("WrongKey", Boolean.class).orElse(false));
    }

    /** Returns the route, which a node may call before it joins. {@code masterKey} is empty on a storage node. */
    public static PeerRoute of(KnownDirectory known, Optional<MasterKey> masterKey, BooleanSupplier isUp,
            Supplier<Optional<DirectoryAddress>> address) {
        return new PeerRoute.Of(PATH, MAX_BYTES, false, (sender, body) -> {
            Document answer = new Document();
            known.position().ifPresent(position ->
                    answer.with("Directory", position.directory().toString()).with("Epoch", position.epoch()));
            masterKey.filter(_ -> isUp.getAsBoolean()).ifPresent(key -> {
                Optional<String> proof = Format.BSON.readDocument(body).text("Proof");
                if (proof.filter(text -> key.proves(text, PROOF + sender)).isPresent()) {
                    address.get().ifPresent(found -> answer.with("Address", key.encrypt(found.text())));
                } else {
                    answer.with("WrongKey", true);
                }
            });
            return List.of(ByteBuffer.wrap(Format.BSON.write(answer)));
        });
    }
}
