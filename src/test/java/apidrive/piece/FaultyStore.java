package apidrive.piece;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.directory.features.store.StoreUsage;

/** A real store that a test can switch off, damage, or make lie. */
final class FaultyStore implements ByteStore {
    private static final int MAX_PAGES = 2 * StoreScrub.MAX_UNKNOWN_KEYS / 1_000;

    final UUID id;
    volatile boolean isOff;
    /** Confirms puts without storing anything. */
    volatile boolean isLying;
    /** Fails each read, but passes health checks. */
    volatile boolean hasBadSectors;
    /** Lists far too many keys that it does not have. */
    volatile boolean inventsKeys;
    volatile Runnable afterPut = () -> { };
    volatile Runnable afterGet = () -> { };
    private final ByteStore real;

    FaultyStore(UUID id, ByteStore real) {
        this.id = id;
        this.real = real;
    }

    List<UUID> keys() {
        List<UUID> keys = new ArrayList<>();
        real.list(keys::addAll);
        return keys;
    }

    void loseAll() {
        keys().forEach(real::delete);
    }

    void damageAll() {
        for (UUID key : keys()) {
            byte[] bytes = real.get(key).orElseThrow();
            bytes[bytes.length / 2]++;
            real.delete(key);
            real.put(key, bytes);
        }
    }

    @Override
    public void put(UUID key, byte[] data) {
        if (!isLying) {
            reach().put(key, data);
        }
        afterPut.run();
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        if (hasBadSectors) {
            throw STORE_UNAVAILABLE.because("bad sector");
        }
        Optional<byte[]> bytes = reach().get(key);
        afterGet.run();
        return bytes;
    }

    @Override
    public void delete(UUID key) {
        reach().delete(key);
    }

    @Override
    public boolean list(Consumer<List<UUID>> pages) {
        for (int page = 0; inventsKeys && page < MAX_PAGES; page++) {
            pages.accept(Stream.generate(UUID::randomUUID).limit(1_000).toList());
        }
        return reach().list(pages);
    }

    @Override
    public StoreUsage usage() {
        return reach().usage();
    }

    private ByteStore reach() {
        if (isOff) {
            throw STORE_UNAVAILABLE.because("switched off");
        }
        return real;
    }
}
