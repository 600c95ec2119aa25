package apidrive.piece;

import static apidrive.directory.features.store.Location.MEMBERS;
import static apidrive.directory.features.store.Location.SERVERS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

import apidrive.directory.features.store.Layout;
import apidrive.directory.files.version.FileVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The bytes of a version with an object lock stay on the servers, whatever the storage policy says. */
class LockedContentsIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Layout ONE_COPY = Layout.copies(MEMBERS, 1);
    private static final byte[] DATA = new byte[1_001];

    private final SpaceWithStores space = new SpaceWithStores(1);
    private FileVersion file;

    @BeforeEach
    void put() {
        space.addServer();
        file = space.put("vault/file", DATA);
        space.database.execute(
                "UPDATE directory.entry SET versioning = 'ENABLED', has_object_lock = true WHERE key = 'vault/'");
    }

    @AfterEach
    void close() {
        space.close();
    }

    @Test
    void neither_a_policy_nor_a_client_moves_them_until_the_lock_ends() {
        setLegalHold(true);
        space.setPolicy(ONE_COPY);

        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);
        space.pass(MINUTE);
        assertThat(space.database.number("SELECT count(*) FROM directory.piece_set")).isZero();

        setLegalHold(false);
        space.pass(MINUTE);
        assertThat(activeLayouts()).containsExactly("members 1+0");
    }

    @Test
    void a_move_that_began_before_the_lock_does_not_finish() {
        space.setPolicy(ONE_COPY);
        SpaceMove move = space.newMove();
        while (space.database.number("SELECT count(*) FROM directory.piece_set") == 0) {
            move.step(space.now);
        }

        setLegalHold(true);
        move.step(space.now);

        assertThat(activeLayouts()).isEmpty();
    }

    @Test
    void they_return_from_a_users_store_and_from_too_few_copies() {
        for (Layout unsafe : List.of(ONE_COPY, Layout.copies(SERVERS, 1))) {
            setLegalHold(false);
            space.mover.moveNow(SpaceWithStores.NAME, file, unsafe);
            space.releaseChunks();

            setLegalHold(true);
            space.pass(MINUTE);

            assertThat(activeLayouts()).containsExactly("servers 1+2");
        }
        space.stores.get(0).loseAll();
        assertThat(space.read(file)).isEqualTo(DATA);
    }

    private void setLegalHold(boolean isOn) {
        space.database.execute("UPDATE directory.version SET legal_hold = " + isOn);
    }

    private List<String> activeLayouts() {
        return space.database.texts("""
                SELECT location || ' ' || data_pieces || '+' || parity_pieces FROM directory.piece_set
                 WHERE state = 'active'""");
    }
}
