package apidrive.piece;

import static apidrive.directory.features.store.Location.MEMBERS;
import static apidrive.piece.SpaceWithStores.RESTORE_WINDOW;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.files.version.FileVersion;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A store that is being removed may withhold its pieces, so the other copies of its files stay. */
@Thorough
class RemovedStoresIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Layout ONE_COPY = Layout.copies(MEMBERS, 1);
    private static final byte[] DATA = random(1_001);

    private final SpaceWithStores space = new SpaceWithStores(1);
    private final FaultyStore intruders = space.stores.get(0);
    private FileVersion file;

    @BeforeEach
    void put() {
        file = space.put("file", DATA);
    }

    @AfterEach
    void close() {
        space.close();
    }

    @Test
    void gets_no_new_pieces() {
        space.setPolicy(ONE_COPY);
        space.remove(intruders);

        space.pass(MINUTE);

        assertThat(intruders.keys()).isEmpty();
    }

    @Test
    void the_chunks_stay_while_only_a_removed_store_has_the_pieces() {
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);
        space.remove(intruders);

        space.pass(RESTORE_WINDOW.multipliedBy(2));

        assertThat(space.isReleased(file)).isFalse();
    }

    @Test
    void choosing_the_servers_brings_back_a_file_that_a_removed_store_withholds() {
        space.setPolicy(ONE_COPY);
        space.pass(MINUTE);
        assertThat(intruders.keys()).isNotEmpty();
        space.remove(intruders);
        intruders.loseAll();

        space.addServer();
        space.setPolicy(StoragePolicy.DEFAULT);
        space.pass(MINUTE);
        loseChunks();

        assertThat(space.read(file)).isEqualTo(DATA);
    }

    @Test
    void a_move_takes_a_withheld_file_from_the_store_that_had_it_before() {
        FaultyStore honest = space.addStore();
        intruders.isOff = true;
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);
        intruders.isOff = false;
        loseChunks();
        space.database.execute("UPDATE directory.store SET capacity = 0 WHERE store = '" + honest.id + "'");
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);

        space.remove(intruders);
        intruders.loseAll();
        space.pass(RESTORE_WINDOW.multipliedBy(2));
        space.pass(MINUTE);
        space.addServer();
        space.mover.moveNow(SpaceWithStores.NAME, file, StoragePolicy.DEFAULT.layout());

        assertThat(space.read(file)).isEqualTo(DATA);
    }

    private void loseChunks() {
        space.releaseChunks();
        space.database.execute("DELETE FROM directory.pending_release");
    }
}
