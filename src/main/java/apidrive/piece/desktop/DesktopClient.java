package apidrive.piece.desktop;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.DesktopProtocol;
import apidrive.common.wire.Digest;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;

/** The program that a member is registered for. */
public enum DesktopClient {
    /** {@code apidrive member}. Its GUID is accepted only inside TLS, with the extended protocol. */
    APIDRIVE,
    /** Cloudstrype's array client. Its GUID is accepted on every port. */
    CLOUDSTRYPE;

    private static final String SETTING = "client";

    /** The name in the API and in the database. */
    public String text() {
        return LowerCase.of(name());
    }

    /** Reads {@link #text()}; empty for any other text. */
    public static Optional<DesktopClient> parse(String text) {
        return Arrays.stream(values()).filter(client -> client.text().equals(text)).findFirst();
    }

    /** Returns the address to register for a new member. It does not reveal the GUID, which must be random. */
    public StoreAddress address(UUID guid) {
        return new StoreAddress(storeId(guid), StoreKind.MEMBER, Map.of(SETTING, text()));
    }

    /** Returns the first 16 bytes of the GUID's SHA-256, as a version 8 UUID (RFC 9562 §5.8). */
    static UUID storeId(UUID guid) {
        ByteBuffer hash = ByteBuffer.wrap(Digest.of(DesktopProtocol.hello(guid)).bytes());
        return new UUID(hash.getLong() & ~0xF000L | 0x8000L, hash.getLong() & (-1L >>> 2) | Long.MIN_VALUE);
    }

    /** Whether the store may connect with the original or the extended protocol. */
    static boolean mayConnect(StoreAddress address, boolean isExtended) {
        return address.kind() == StoreKind.MEMBER
                && (isExtended || CLOUDSTRYPE.text().equals(address.settings().get(SETTING)));
    }
}
